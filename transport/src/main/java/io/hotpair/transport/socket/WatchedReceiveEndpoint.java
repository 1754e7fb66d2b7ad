package io.hotpair.transport.socket;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpChannel;
import io.hotpair.transport.memory.ClientCapacity;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/** A media driver's socket for inbound streams that is read only when a selector reports data. */
public final class WatchedReceiveEndpoint extends ReceiveEndpoint {
  private final ReadySocket socket;

  public WatchedReceiveEndpoint(
      UdpChannel channel,
      DataPacketDispatcher dispatcher,
      AtomicCounter status,
      MediaDriver.Context context,
      ClientCapacity room,
      ImageAdmission images,
      Gate gate,
      Speakers speakers,
      ReadySockets sockets) {
    super(channel, dispatcher, status, context, room, images, gate, speakers);
    socket = new ReadySocket(sockets, false);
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
