package io.hotpair.transport.socket;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;

/** A socket that can send a burst in one call. Not thread-safe. It does not allocate. */
final class SendingSocket implements AutoCloseable {
  private final DatagramChannel channel;
  private final int descriptor;
  private final int[] option = new int[1];

  SendingSocket(DatagramChannel channel) {
    this.channel = channel;
    int found = UdpCalls.descriptorOf(channel);
    descriptor = UdpCalls.hasOption(found, UdpCalls.UDP_SEGMENT) ? found : UdpCalls.NO_DESCRIPTOR;
  }

  /**
   * Sends datagrams, and returns their number of bytes, or 0 if the socket's buffer is full.
   *
   * @param segmentLength the length at which the kernel cuts the bytes, or 0 for one datagram.
   * @param to null if the socket is connected.
   * @throws IOException also if the kernel, the device or the route refuses the offload.
   */
  int send(ByteBuffer bytes, int segmentLength, @Nullable InetSocketAddress to) throws IOException {
    if (segmentLength == 0) {
      return send(bytes, to);
    }
    if (!segment(segmentLength)) {
      throw new IOException("the kernel has no UDP segmentation");
    }
    try {
      return send(bytes, to);
    } finally {
      segment(0); // with the option, some routes refuse even a short datagram
    }
  }

  private int send(ByteBuffer bytes, @Nullable InetSocketAddress to) throws IOException {
    return to == null ? channel.write(bytes) : channel.send(bytes, to);
  }

  private boolean segment(int length) {
    option[0] = length;
    return channel.isOpen() && UdpCalls.setOption(descriptor, UdpCalls.UDP_SEGMENT, option);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
