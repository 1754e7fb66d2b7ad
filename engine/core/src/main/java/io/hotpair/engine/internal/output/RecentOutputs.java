package io.hotpair.engine.internal.output;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Caches the latest outputs, so that subscribers that are caught up, or nearly so, need no reads
 * from the log. Long outputs are not cached. The cache stops allocating once its buffers are large
 * enough. Used only on the apply thread.
 */
final class RecentOutputs {
  static final int CAPACITY = 4096;
  private static final int LONGEST = 4096;
  private static final int SMALLEST = 256;

  private final UnsafeBuffer[] records = new UnsafeBuffer[CAPACITY];
  private final int[] lengths = new int[CAPACITY];
  private final long[] positions = new long[CAPACITY];
  private final long[] streams = new long[CAPACITY];
  private final OutputRecord output = new OutputRecord();

  void put(DirectBuffer record, int length, long position) {
    int index = (int) position & (CAPACITY - 1);
    if (length > LONGEST) {
      positions[index] = 0;
      return;
    }
    UnsafeBuffer entry = records[index];
    if (entry == null || entry.capacity() < length) {
      int capacity = BitUtil.findNextPositivePowerOfTwo(Math.max(SMALLEST, length));
      entry = new UnsafeBuffer(new byte[capacity]);
      records[index] = entry;
    }
    entry.putBytes(0, record, 0, length);
    lengths[index] = length;
    positions[index] = position;
    streams[index] = output.wrap(record, 0, length).stream();
  }

  boolean contains(long position) {
    return positions[(int) position & (CAPACITY - 1)] == position;
  }

  long stream(long position) {
    return streams[(int) position & (CAPACITY - 1)];
  }

  DirectBuffer record(long position) {
    return records[(int) position & (CAPACITY - 1)];
  }

  int length(long position) {
    return lengths[(int) position & (CAPACITY - 1)];
  }
}
