package io.hotpair.journal.writer;

import io.hotpair.journal.disk.FreeSpace;
import io.hotpair.journal.disk.MemoryAdvice;
import io.hotpair.journal.segment.SegmentAppender;
import java.io.IOException;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;

/**
 * Pre-faults the pages ahead of the append position in this process's mapping, so that appends do
 * not take page faults. During an fsync, a page fault can wait milliseconds for the disk. Run this
 * agent every few milliseconds on one background thread, never on the owner thread. The journal
 * works without the agent, but more appends are slow.
 *
 * <p>While the journal is fsynced often, the agent touches each page only once, and many pages
 * together. One fsync then writes their zeros, and allocates their disk blocks. The later fsyncs
 * overwrite those blocks, which needs no commit of the file system's journal.
 *
 * <p>The agent uses madvise(2) with {@code MADV_POPULATE_WRITE}. That call never modifies a page,
 * so it cannot interfere with the appending thread. It returns an error if the mapping is gone or
 * the disk is full, whereas touching the page would crash the process. The agent does nothing
 * except on Linux 5.14 or later.
 */
public final class PageToucher implements Agent {
  private static final long PAGE_BYTES = MemoryAdvice.PAGE_BYTES;

  /**
   * The minimum is small, because an fsync also writes the pre-faulted pages that are still unused.
   */
  private static final long MIN_AHEAD_BYTES = 64 << 10;

  private static final long MAX_AHEAD_BYTES = 8 << 20;
  private static final int TURNS_AHEAD = 4;

  /**
   * Pages are pre-faulted in steps of this size, with a yield between steps. The kernel keeps the
   * core for a whole step, at about 12 microseconds per page on a virtual machine.
   */
  private static final long STEP_BYTES = Math.max(32 << 10, PAGE_BYTES);

  /**
   * Bulk mode starts at this distance, which corresponds to about 12 MB/s. At that rate, the cost
   * per page matters more than the duration of a step. Read-ahead then allocates large folios, at a
   * fifth of the cost.
   */
  private static final long BULK_BYTES = 512 << 10;

  /** The minimum distance that is zeroed between frequent fsyncs, half of it at a time. */
  private static final long ZEROED_BYTES = 256 << 10;

  private final Supplier<SegmentAppender> current;
  private final FreeSpace space;
  private SegmentAppender segment;
  private long lastPosition;

  /** The position up to which pages have been pre-faulted. */
  private long readyTo;

  private long wanted;
  private int idleTurns;
  private long advisedFrom;
  private long advisedTo;
  private boolean isRefused;
  private boolean isBulk;

  PageToucher(Supplier<SegmentAppender> current, FreeSpace space) {
    this.current = current;
    this.space = space;
  }

  /**
   * Pre-faults enough pages for the next few duty cycles, and drops the pages that are full.
   *
   * @return always 0, so that the caller idles. No more pages are needed until some have been
   *     filled.
   */
  @Override
  public int doWork() {
    makeReady();
    if (segment != null) {
      segment.releaseFullPages();
    }
    return 0;
  }

  /** Returns the position up to which pages have been pre-faulted. */
  long readyTo() {
    return readyTo;
  }

  private void makeReady() {
    SegmentAppender appender = current.get();
    if (isRefused || appender == null) {
      return;
    }
    if (appender != segment) {
      segment = appender;
      lastPosition = appender.position();
      readyTo = 0;
    }
    long position;
    long address;
    do {
      position = appender.position();
      address = appender.address();
    } while (position != appender.position());
    if (address == 0) {
      return; // nothing has been appended yet
    }
    idleTurns = position == lastPosition ? idleTurns + 1 : 0;
    if (idleTurns > 1) {
      // The journal is idle. If an fsync write-protects a page meanwhile, the next append is only a
      // few microseconds slower.
      return;
    }
    // Decay slowly, because the appending thread may have been descheduled during this cycle.
    wanted = Math.max((position - lastPosition) * TURNS_AHEAD, wanted - wanted / 4);
    lastPosition = position;
    long ahead = Math.max(MIN_AHEAD_BYTES, Math.min(MAX_AHEAD_BYTES, wanted));
    long forced = appender.forcedPosition();
    if (forced == 0 || position - forced > ZEROED_BYTES) {
      // Pre-fault the same pages repeatedly, because writeback write-protects them again. In bulk,
      // that would cost more than the few faults on large folios.
      boolean isFast = ahead >= BULK_BYTES;
      populate(position, address, isFast ? Math.max(position, readyTo) : position, ahead, isFast);
    } else {
      long zeroed = Math.max(ZEROED_BYTES, ahead);
      if (readyTo - position < zeroed / 2) {
        populate(position, address, Math.max(position, readyTo), zeroed, false);
      }
    }
  }

  /** Pre-faults from the position {@code from} up to {@code ahead} bytes after {@code position}. */
  private void populate(long position, long address, long from, long ahead, boolean isFast) {
    long start = (address + from - position) / PAGE_BYTES * PAGE_BYTES;
    long mappedEnd = address + segment.mappedAfter(position);
    long end = Math.min(address + ahead, mappedEnd);
    advise(address / PAGE_BYTES * PAGE_BYTES, mappedEnd, isFast);
    try {
      if (start >= end || !space.has(end - start)) {
        return;
      }
    } catch (IOException e) {
      return; // the appending thread will hit the same error and report it
    }
    long stepBytes = isBulk ? BULK_BYTES : STEP_BYTES;
    for (long at = start; at < end; at += stepBytes) {
      if (at > start && !isBulk) {
        Thread.yield();
      }
      if (!MemoryAdvice.populateForWriting(at, Math.min(stepBytes, end - at))) {
        isRefused = MemoryAdvice.isUnknown();
        return;
      }
    }
    readyTo = Math.max(readyTo, position + end - address);
  }

  /*
   * Enables read-ahead only in bulk mode. A fault on an uncached part of the file otherwise reads
   * the disk's read_ahead_kb, which is usually megabytes. Here the data is all zeros, and no other
   * thread can use the core during the read.
   */
  private void advise(long start, long mappedEnd, boolean isFast) {
    if (start < advisedFrom || start >= advisedTo || isFast != isBulk) {
      isBulk = isFast;
      MemoryAdvice.readAhead(start, mappedEnd - start, isBulk);
      advisedFrom = start;
      advisedTo = mappedEnd;
    }
  }

  @Override
  public String roleName() {
    return "hotpair-pages";
  }
}
