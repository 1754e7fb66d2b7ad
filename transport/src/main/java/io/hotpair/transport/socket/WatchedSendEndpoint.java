package io.hotpair.transport.socket;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * A media driver's socket for outbound streams that is read only when a selector reports data.
 * Status messages are never urgent, because a sender may run a whole window ahead of them.
 */
public final class WatchedSendEndpoint extends SendEndpoint {
  private final ReadySocket socket;

  public WatchedSendEndpoint(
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
