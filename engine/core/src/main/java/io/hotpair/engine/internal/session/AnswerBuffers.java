package io.hotpair.engine.internal.session;

import java.util.ArrayList;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A pool of buffers for one session's answers, with sizes that are powers of two. An evicted answer
 * returns its buffer to the pool, so that occasional long answers do not gradually enlarge every
 * cache entry. For each size, the pool allocates at most twice the peak number of buffers in use.
 * Used only on the apply thread.
 */
final class AnswerBuffers {
  private static final int SMALLEST = 64;
  private static final int MOST_BYTES_AT_ONCE = 1 << 16;

  /**
   * A buffer of up to four times the needed size is kept, because exchanging it would cost more.
   */
  private static final int WASTE_SHIFT = 2;

  private static final class Shelf {
    private final ArrayList<UnsafeBuffer> free = new ArrayList<>();
    private int made;
  }

  private final List<Shelf> shelves = new ArrayList<>();
  private long freeBytes;

  /**
   * Returns a buffer that fits an answer of the given length.
   *
   * @param held the caller's current buffer, or null. It is reused if its size is suitable, and
   *     returned to the pool otherwise.
   */
  UnsafeBuffer exchange(UnsafeBuffer held, int length) {
    int needed = BitUtil.findNextPositivePowerOfTwo(Math.max(SMALLEST, length));
    if (held != null) {
      if (held.capacity() >= needed && held.capacity() >> WASTE_SHIFT <= needed) {
        return held;
      }
      giveBack(held);
    }
    Shelf shelf = shelf(needed);
    if (shelf.free.isEmpty()) {
      fill(shelf, needed);
    }
    freeBytes -= needed;
    return shelf.free.remove(shelf.free.size() - 1);
  }

  /**
   * Returns a buffer to the pool. The buffer is discarded if the pool would exceed {@link
   * ReplyCache#MAX_BYTES}.
   */
  void giveBack(UnsafeBuffer held) {
    if (freeBytes + held.capacity() <= ReplyCache.MAX_BYTES) {
      freeBytes += held.capacity();
      shelf(held.capacity()).free.add(held);
    }
  }

  private Shelf shelf(int capacity) {
    int index = Integer.numberOfTrailingZeros(capacity / SMALLEST);
    while (shelves.size() <= index) {
      shelves.add(new Shelf());
    }
    return shelves.get(index);
  }

  /**
   * Allocates up to as many buffers of one size as already exist, so that the pool grows only a few
   * times.
   */
  private void fill(Shelf shelf, int capacity) {
    int count = Math.max(1, Math.min(shelf.made, MOST_BYTES_AT_ONCE / capacity));
    shelf.made += count;
    freeBytes += (long) count * capacity;
    shelf.free.ensureCapacity(shelf.made);
    for (int i = 0; i < count; i++) {
      shelf.free.add(new UnsafeBuffer(new byte[capacity]));
    }
  }
}
