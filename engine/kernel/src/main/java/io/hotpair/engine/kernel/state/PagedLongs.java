package io.hotpair.engine.kernel.state;

import java.util.Arrays;

/**
 * An array of longs that grows by a page at a time. Copying one large array would stall the duty
 * thread, and with it the heartbeats. Not thread-safe.
 */
final class PagedLongs {
  private static final int PAGE_SHIFT = 12;
  private static final int PAGE_LENGTH = 1 << PAGE_SHIFT;
  private static final int FIRST_LENGTH = 16;

  private long[][] pages = {new long[FIRST_LENGTH]};
  private long capacity = FIRST_LENGTH;

  /** Makes the indexes below {@code length} usable. New elements are 0. */
  void ensureLength(long length) {
    while (capacity < length) {
      if (capacity < PAGE_LENGTH) {
        pages[0] = Arrays.copyOf(pages[0], 2 * pages[0].length);
        capacity = pages[0].length;
      } else {
        int page = (int) (capacity >> PAGE_SHIFT);
        if (page == pages.length) {
          pages = Arrays.copyOf(pages, 2 * page);
        }
        pages[page] = new long[PAGE_LENGTH];
        capacity += PAGE_LENGTH;
      }
    }
  }

  long get(long index) {
    return pages[(int) (index >> PAGE_SHIFT)][(int) index & (PAGE_LENGTH - 1)];
  }

  void set(long index, long value) {
    pages[(int) (index >> PAGE_SHIFT)][(int) index & (PAGE_LENGTH - 1)] = value;
  }
}
