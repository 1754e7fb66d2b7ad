package io.hotpair.transport.streams;

import io.aeron.logbuffer.Header;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the copies of received frames, and counts their memory. It allocates only while more
 * frames wait than ever before. Not thread-safe.
 */
final class FramePool {
  private static final int MIN_CAPACITY = 128;
  private static final long MAX_FREE_BYTES = 8 << 20;

  /** A copy of a frame. It is an element of one list at a time. */
  static final class Frame {
    final UnsafeBuffer buffer;
    int length;
    long clusterId;

    /** Numbers the frames of all recipients in the order in which they have arrived. */
    long arrival;

    @Nullable Object source;
    @Nullable Frame next;

    private Frame(int capacity) {
      buffer = new UnsafeBuffer(new byte[capacity]);
    }

    int capacity() {
      return buffer.capacity();
    }
  }

  /** The lists of free frames. Those at index n have a capacity of 2^n bytes. */
  private final @Nullable Frame[] free = new Frame[Integer.SIZE];

  private long freeBytes;
  private long usedBytes;
  private long arrivals;

  Frame copy(DirectBuffer buffer, int offset, int length, Header header) {
    int capacity = BitUtil.findNextPositivePowerOfTwo(Math.max(MIN_CAPACITY, length));
    int list = Integer.numberOfTrailingZeros(capacity);
    Frame frame = free[list];
    if (frame == null) {
      frame = new Frame(capacity);
    } else {
      free[list] = frame.next;
      frame.next = null;
      freeBytes -= capacity;
    }
    usedBytes += capacity;
    frame.buffer.putBytes(0, buffer, offset, length);
    frame.length = length;
    frame.arrival = ++arrivals;
    frame.clusterId = header.reservedValue();
    frame.source = header.context();
    return frame;
  }

  void release(Frame frame) {
    usedBytes -= frame.capacity();
    if (freeBytes + frame.capacity() <= MAX_FREE_BYTES) {
      int list = Integer.numberOfTrailingZeros(frame.capacity());
      frame.source = null;
      frame.next = free[list];
      free[list] = frame;
      freeBytes += frame.capacity();
    }
  }

  long usedBytes() {
    return usedBytes;
  }
}
