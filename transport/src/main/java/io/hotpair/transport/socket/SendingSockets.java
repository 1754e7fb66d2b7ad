package io.hotpair.transport.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.CloseHelper;
import org.agrona.collections.Int2ObjectHashMap;

/** An endpoint's shared socket, and one more for each destination that has filled it. */
final class SendingSockets implements Destinations.Sockets {
  private final Int2ObjectHashMap<SendingSocket> separateSockets = new Int2ObjectHashMap<>();
  private final ProtocolFamily family;
  private final boolean isConnected;
  private DatagramChannel sharedChannel;
  private SendingSocket sharedSocket;

  SendingSockets(ProtocolFamily family, boolean isConnected) {
    this.family = family;
    this.isConnected = isConnected;
  }

  /** Sets the shared socket, which its endpoint owns. Call this before the first send. */
  void onOpen(DatagramChannel shared) {
    sharedChannel = shared;
    sharedSocket = new SendingSocket(shared);
  }

  void onClose() {
    CloseHelper.quietCloseAll(separateSockets.values());
  }

  @Override
  public int sendShared(ByteBuffer bytes, int segmentLength, InetSocketAddress to)
      throws IOException {
    return sharedSocket.send(bytes, segmentLength, isConnected ? null : to);
  }

  @Override
  public int sendSeparately(int index, ByteBuffer bytes, int segmentLength, InetSocketAddress to)
      throws IOException {
    SendingSocket separate = separateSockets.get(index);
    if (separate == null) {
      DatagramChannel channel = DatagramChannel.open(family);
      separate = new SendingSocket(channel);
      separateSockets.put(index, separate);
      channel.configureBlocking(false);
      InetSocketAddress shared = (InetSocketAddress) sharedChannel.getLocalAddress();
      channel.bind(new InetSocketAddress(shared.getAddress(), 0));
    }
    return separate.send(bytes, segmentLength, to);
  }
}
