package io.hotpair.engine.kernel.outputs;

import java.util.ArrayDeque;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Caches the latest outputs, so that subscribers that are caught up, or nearly so, need no reads
 * from the log. Long outputs are not cached. The cache stops allocating once it has enough buffers
 * of each size. Used only on the apply thread.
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

  /**
   * The unused buffers, by capacity. Without them, a rare long output would allocate until every
   * slot had held one.
   */
  private final Int2ObjectHashMap<ArrayDeque<UnsafeBuffer>> unused = new Int2ObjectHashMap<>();

  void put(DirectBuffer record, int length, long position) {
    int index = (int) position & (CAPACITY - 1);
    if (length > LONGEST) {
      positions[index] = 0;
      return;
    }
    UnsafeBuffer entry = records[index];
    int capacity = BitUtil.findNextPositivePowerOfTwo(Math.max(SMALLEST, length));
    if (entry == null || entry.capacity() != capacity) {
      entry = exchange(entry, capacity);
      records[index] = entry;
    }
    entry.putBytes(0, record, 0, length);
    lengths[index] = length;
    positions[index] = position;
    streams[index] = output.wrap(record, 0, length).stream();
  }

  /** Releases a slot's buffer, if it has one, and returns a buffer of the given capacity. */
  private UnsafeBuffer exchange(UnsafeBuffer released, int capacity) {
    if (released != null) {
      unusedOf(released.capacity()).push(released);
    }
    UnsafeBuffer buffer = unusedOf(capacity).poll();
    return buffer == null ? new UnsafeBuffer(new byte[capacity]) : buffer;
  }

  private ArrayDeque<UnsafeBuffer> unusedOf(int capacity) {
    return unused.computeIfAbsent(capacity, (int key) -> new ArrayDeque<>());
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
