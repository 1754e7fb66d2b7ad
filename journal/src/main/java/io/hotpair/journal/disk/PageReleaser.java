package io.hotpair.journal.disk;

import net.openhft.chronicle.bytes.BytesStore;

/**
 * Drops journal pages from this process's resident memory once they have been written or read. The
 * process does not access those pages again, and the kernel keeps them in the page cache while it
 * has room. Not thread-safe.
 */
public final class PageReleaser {
  /**
   * Pages are dropped in steps of this size, and this much stays resident before the current
   * position. The step is small because the file is fsynced often. Each page that is still resident
   * slows an fsync and disturbs other cores.
   */
  public static final long STEP_BYTES = 128 << 10;

  /** The start of the file stays resident, because Chronicle keeps accessing it. */
  private static final long FIRST_BYTES = 1 << 20;

  private long releasedTo = FIRST_BYTES;

  /** Drops the pages before a position. The block must stay mapped during the call. */
  public void leave(BytesStore<?, ?> block, long position) {
    if (block.inside(position)) {
      leave(block.addressForRead(block.start()), block.start(), position);
    }
  }

  /** Drops the pages before a position, in a mapping that has {@code start} at {@code address}. */
  public void leave(long address, long start, long position) {
    if (position - releasedTo < 2 * STEP_BYTES) {
      return;
    }
    long from = Math.max(releasedTo, start);
    long to = (position - STEP_BYTES) / MemoryAdvice.PAGE_BYTES * MemoryAdvice.PAGE_BYTES;
    if (from < to) {
      MemoryAdvice.leave(address + from - start, to - from);
      releasedTo = to;
    }
  }
}
