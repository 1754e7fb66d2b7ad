package io.hotpair.engine.kernel.client;

import java.util.ArrayList;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A pool of buffers for a client's requests and early answers, with sizes that are powers of two. A
 * finished request returns its buffer to the pool, so that occasional long requests do not
 * gradually enlarge every slot. For each size, the pool allocates at most twice the peak number of
 * buffers in use. Not thread-safe.
 */
final class AnswerBuffers {
  static final int MAX_FREE_BYTES = 16 << 20;
  private static final int SMALLEST = 64;
  private static final int MAX_GROWTH_BYTES = 1 << 16;

  private static final int MAX_GROWTH = 32;

  /**
   * A buffer up to this size is reused for any shorter answer. Exchanging such a buffer would cost
   * more than the wasted space.
   */
  private static final int SMALL = 256;

  private static final class SizeClass {
    private final ArrayList<UnsafeBuffer> free = new ArrayList<>();
    private int made;
  }

  private final List<SizeClass> sizeClasses = new ArrayList<>();
  private long freeBytes;
  private boolean hasOverflowed;

  /**
   * Returns a buffer that fits an answer of the given length.
   *
   * @param held the caller's current buffer, or null. It is reused if its size is suitable, and
   *     returned to the pool otherwise.
   */
  UnsafeBuffer exchange(UnsafeBuffer held, int length) {
    boolean isSmallEnough = held != null && held.capacity() <= SMALL;
    return isSmallEnough && length <= held.capacity() ? held : replace(held, length);
  }

  private UnsafeBuffer replace(UnsafeBuffer held, int length) {
    int needed = BitUtil.findNextPositivePowerOfTwo(Math.max(SMALLEST, length));
    if (held != null) {
      if (held.capacity() == needed) {
        return held;
      }
      release(held);
    }
    SizeClass sizeClass = sizeClass(needed);
    if (sizeClass.free.isEmpty()) {
      fill(sizeClass, needed);
    }
    freeBytes -= needed;
    return sizeClass.free.remove(sizeClass.free.size() - 1);
  }

  /**
   * Returns a buffer to the pool. The buffer is discarded if the pool would exceed {@link
   * #MAX_FREE_BYTES}.
   */
  void release(UnsafeBuffer held) {
    if (freeBytes + held.capacity() <= MAX_FREE_BYTES) {
      freeBytes += held.capacity();
      sizeClass(held.capacity()).free.add(held);
    } else {
      hasOverflowed = true;
    }
  }

  private SizeClass sizeClass(int capacity) {
    int index = Integer.numberOfTrailingZeros(capacity / SMALLEST);
    while (sizeClasses.size() <= index) {
      sizeClasses.add(new SizeClass());
    }
    return sizeClasses.get(index);
  }

  /**
   * Adds free buffers of one size to the pool. The number of buffers of that size at most doubles,
   * and growing in such steps keeps allocations rare.
   */
  private void fill(SizeClass sizeClass, int capacity) {
    if (hasOverflowed) {
      // Sizes that are no longer in demand must not occupy the pool for ever.
      sizeClasses.forEach(each -> each.free.clear());
      freeBytes = 0;
      hasOverflowed = false;
    }
    int most = Math.min(MAX_GROWTH, MAX_GROWTH_BYTES / capacity);
    int count = Math.max(1, Math.min(sizeClass.made, most));
    sizeClass.made = Math.min(sizeClass.made + count, MAX_FREE_BYTES / capacity);
    freeBytes += (long) count * capacity;
    sizeClass.free.ensureCapacity(sizeClass.made);
    for (int i = 0; i < count; i++) {
      sizeClass.free.add(new UnsafeBuffer(new byte[capacity]));
    }
  }
}
