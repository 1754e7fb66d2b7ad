package io.hotpair.journal;

import net.openhft.chronicle.bytes.BytesStore;

/**
 * Takes the pages of a journal that were written or read out of this process's memory: nobody comes
 * back to them here, and the system keeps the file as long as it has room. One thread.
 */
final class DonePages {
  /**
   * As many at a time; as many stay before the position. Few, as the file is forced each second:
   * that takes its time for each page that is still in this process's memory, and cores with it.
   */
  static final long STEP_BYTES = 128 << 10;

  /** They stay: Chronicle comes back to them. */
  private static final long FIRST_BYTES = 1 << 20;

  private volatile long doneTo = FIRST_BYTES;

  /** Up to where pages were taken out; everywhere while nobody does that. Any thread. */
  long doneTo() {
    return doneTo == FIRST_BYTES ? Long.MAX_VALUE : doneTo;
  }

  /** Takes out what is before a position; the block must stay mapped meanwhile. */
  void leave(BytesStore<?, ?> block, long position) {
    if (position - doneTo < 2 * STEP_BYTES) {
      return;
    }
    long from = Math.max(doneTo, block.start());
    long to = (position - STEP_BYTES) / MemoryAdvice.PAGE_BYTES * MemoryAdvice.PAGE_BYTES;
    if (from < to && block.inside(from) && block.inside(to - 1)) {
      MemoryAdvice.leave(block.addressForRead(from), to - from);
      doneTo = to;
    }
  }
}
