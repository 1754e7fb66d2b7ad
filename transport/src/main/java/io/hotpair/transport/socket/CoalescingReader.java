package io.hotpair.transport.socket;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads a socket with receive offload, and returns the datagrams of each read one at a time (N4).
 * The kernel states their length, because a network card also merges datagrams that no burst has
 * padded. Not thread-safe. It allocates only for a new source.
 */
@NullMarked
final class CoalescingReader {
  // The offsets in a struct msghdr, which its iovec, control message and address follow.
  private static final int NAME = 0;
  private static final int NAME_LENGTH = 8;
  private static final int VECTORS = 16;
  private static final int VECTOR_COUNT = 24;
  private static final int CONTROL = 32;
  private static final int CONTROL_LENGTH = 40;
  private static final int FLAGS = 48;
  private static final int VECTOR_BASE = 56;
  private static final int VECTOR_LENGTH = 64;
  private static final int CONTROL_MESSAGE = 72;
  private static final int SEGMENT_LENGTH = 88;
  private static final int ADDRESS = 96;

  private static final int MSG_TRUNC = 0x20;

  private final DatagramChannel channel;
  private final int descriptor;
  private final UnsafeBuffer message =
      new UnsafeBuffer(BufferUtil.allocateDirectAligned(ADDRESS + Sources.LENGTH, Long.BYTES));
  private final Sources sources = new Sources(new UnsafeBuffer(message, ADDRESS, Sources.LENGTH));
  private final UnsafeBuffer received = new UnsafeBuffer(0, 0);
  private @Nullable InetSocketAddress source;
  private int segmentLength;

  // The part of the last read that has not been returned yet.
  private int next;
  private int end;

  private CoalescingReader(DatagramChannel channel, int descriptor) {
    this.channel = channel;
    this.descriptor = descriptor;
    message.putLong(NAME, message.addressOffset() + ADDRESS);
    message.putLong(VECTORS, message.addressOffset() + VECTOR_BASE);
    message.putLong(VECTOR_COUNT, 1);
    message.putLong(CONTROL, message.addressOffset() + CONTROL_MESSAGE);
  }

  /**
   * Turns on receive offload for a non-blocking, unconnected socket. From then on, only the result
   * may read it. Returns null if the system refuses.
   */
  static @Nullable CoalescingReader open(DatagramChannel channel) {
    int descriptor = UdpCalls.descriptorOf(channel);
    return UdpCalls.setOption(descriptor, UdpCalls.UDP_GRO, new int[] {1})
        ? new CoalescingReader(channel, descriptor)
        : null;
  }

  /**
   * Puts the next datagram at the start of a direct buffer, up to its position. While {@link
   * #hasRest} is true, the buffer's other bytes must stay as they are.
   *
   * @return the datagram's source, or null if there is no datagram.
   */
  @Nullable InetSocketAddress read(ByteBuffer buffer) {
    buffer.clear();
    if (!hasRest() && !receive(buffer)) {
      return null;
    }
    int length = Math.min(segmentLength, end - next);
    if (next > 0) {
      received.putBytes(0, received, next, length);
    }
    next += length;
    buffer.position(length);
    return source;
  }

  @SuppressWarnings("ReferenceEquality") // the memory counts, not its content
  private boolean receive(ByteBuffer buffer) {
    if (received.byteBuffer() != buffer) {
      message.putLong(VECTOR_BASE, BufferUtil.address(buffer));
      message.putLong(VECTOR_LENGTH, buffer.capacity());
      received.wrap(buffer);
    }
    message.putInt(NAME_LENGTH, Sources.LENGTH);
    message.putLong(CONTROL_LENGTH, ADDRESS - CONTROL_MESSAGE);
    int length =
        channel.isOpen() ? (int) UdpCalls.recvmsg(descriptor, message.addressOffset(), 0) : -1;
    if (length < 0) {
      return false;
    }
    // No other option of the socket causes a control message.
    int stated = message.getLong(CONTROL_LENGTH) == 0 ? 0 : message.getInt(SEGMENT_LENGTH);
    boolean isLastCut = stated > 0 && (message.getInt(FLAGS) & MSG_TRUNC) != 0;
    segmentLength = stated > 0 ? stated : length;
    next = 0;
    end = isLastCut ? length - length % stated : length;
    source = sources.current();
    return true;
  }

  /** Returns whether the last read has further datagrams. */
  boolean hasRest() {
    return next < end;
  }

  /** Drops those datagrams, because another socket may have used the buffer. */
  void dropRest() {
    end = 0;
  }
}
