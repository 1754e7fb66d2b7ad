package io.hotpair.transport;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for streams that it sends: what their receivers report is read only when
 * the kernel has something. It is never urgent: a sender may be a whole window ahead of it.
 */
final class WatchedSendEndpoint extends SendEndpoint {
  private final ReadySocket socket;

  WatchedSendEndpoint(
      UdpChannel channel,
      AtomicCounter status,
      MediaDriver.Context context,
      Gate gate,
      ReadySockets sockets) {
    super(channel, status, context, gate);
    socket = new ReadySocket(sockets, true);
  }

  @Override
  public void openDatagramChannel(AtomicCounter status) {
    super.openDatagramChannel(status);
    socket.onOpen(receiveDatagramChannel());
  }

  @Override
  public InetSocketAddress receive(ByteBuffer buffer) {

    return socket.isReady() ? socket.onRead(super.receive(buffer)) : null;
  }

  @Override
  public void close() {
    socket.onClose();
    super.close();
  }
}
