package io.hotpair.transport.socket;

import java.io.FileDescriptor;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a socket, with receive offload while bursts arrive, and returns the datagrams of each read
 * one at a time (N4). The kernel states their length, because a network card also merges datagrams
 * that no burst has padded. Not thread-safe. It allocates only for a new source.
 */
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

  private static final int MSG_PEEK = 0x02;
  private static final int MSG_TRUNC = 0x20;

  private final DatagramChannel channel;
  private final int descriptor;

  /** Null if only JNA can read the socket. The offload then stays on. */
  private final @Nullable FileDescriptor file;

  private final OffloadDemand demand = new OffloadDemand();
  private final int[] option = new int[1];
  private final UnsafeBuffer message =
      new UnsafeBuffer(BufferUtil.allocateDirectAligned(ADDRESS + Sources.LENGTH, Long.BYTES));
  private final Sources sources = new Sources(new UnsafeBuffer(message, ADDRESS, Sources.LENGTH));
  private final UnsafeBuffer received = new UnsafeBuffer(0, 0);
  private @Nullable InetSocketAddress source;
  private boolean isOffloaded = true;

  /** The length of the datagrams in this batch's last read, or 0 before its first read. */
  private int segmentLength;

  // The part of the last read that has not been returned yet.
  private int next;
  private int end;

  private CoalescingReader(DatagramChannel channel, int descriptor) {
    this.channel = channel;
    this.descriptor = descriptor;
    file = UdpCalls.fileOf(channel);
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
    if (UdpCalls.setOption(descriptor, UdpCalls.UDP_GRO, new int[] {1})) {
      return new CoalescingReader(channel, descriptor);
    }
    // OpenOnload sets the option, and then fails the call. Other readers would get merged
    // datagrams.
    UdpCalls.setOption(descriptor, UdpCalls.UDP_GRO, new int[] {0});
    return null;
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
      demand.onDatagram(true);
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
    boolean hasData =
        channel.isOpen() && ((file != null && !isOffloaded) ? receiveOne(file) : receiveMany());
    if (!hasData) {
      return false;
    }
    next = 0;
    source = sources.current();
    return true;
  }

  private boolean receiveOne(FileDescriptor socket) {
    int length =
        UdpCalls.recvfrom(
            socket,
            received.addressOffset(),
            received.capacity(),
            message.addressOffset() + ADDRESS);
    if (length < 0) {
      return false;
    }
    // Without the offload, a burst arrives as a row of datagrams of one length.
    demand.onDatagram(length == segmentLength && length > Burst.MIN_DATAGRAM_LENGTH);
    segmentLength = length;
    end = length;
    if (demand.isWanted()) {
      setOffload(true);
    }
    return true;
  }

  private boolean receiveMany() {
    int length = recvmsg(0);
    if (length < 0) {
      if (!demand.isWanted() && file != null) {
        endOffload();
      }
      return false;
    }
    // No other option of the socket causes a control message.
    int stated = message.getLong(CONTROL_LENGTH) == 0 ? 0 : message.getInt(SEGMENT_LENGTH);
    boolean isLastCut = stated > 0 && (message.getInt(FLAGS) & MSG_TRUNC) != 0;
    demand.onDatagram(false);
    segmentLength = stated > 0 ? stated : length;
    end = isLastCut ? length - length % stated : length;
    return true;
  }

  private int recvmsg(int flags) {
    message.putInt(NAME_LENGTH, Sources.LENGTH);
    message.putLong(CONTROL_LENGTH, ADDRESS - CONTROL_MESSAGE);
    return (int) UdpCalls.recvmsg(descriptor, message.addressOffset(), flags);
  }

  /**
   * Without the option, the kernel would not state the lengths in a merged read that is already
   * queued. The socket must therefore still be empty afterwards. A burst that another core is
   * queuing in that very microsecond fails the checks, and is retransmitted like a lost one.
   */
  private void endOffload() {
    setOffload(false);
    if (isOffloaded || recvmsg(MSG_PEEK) >= 0) {
      setOffload(true);
      demand.renew();
    }
  }

  private void setOffload(boolean isOn) {
    option[0] = isOn ? 1 : 0;
    if (UdpCalls.setOption(descriptor, UdpCalls.UDP_GRO, option)) {
      isOffloaded = isOn;
    }
  }

  boolean isOffloaded() {
    return isOffloaded;
  }

  /** Returns whether the last read has further datagrams. */
  boolean hasRest() {
    return next < end;
  }

  /**
   * Begins a row of reads. It drops the rest of the last read, because another socket may have used
   * the buffer.
   */
  void beginBatch() {
    segmentLength = 0;
    end = 0;
  }
}
