package io.hotpair.engine.internal.storage;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.writer.SegmentUsage;
import io.hotpair.journal.writer.SegmentedJournal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps the output log within its size and age limits, by deleting whole segments. Use this class
 * on one background thread.
 */
final class OutputRetention {

  private static final long CHECK_INTERVAL_MS = 10_000;

  private final OutputLimits limits;
  private final LongSupplier otherBytes;
  private long checkedBytes;
  private long checkedAtMs;

  /**
   * The first position of the active segment, and the time at which the segment was first seen with
   * an output.
   */
  private long activeFirst;

  private long activeSinceMs;

  /** The position whose timestamp was read last, and that timestamp. */
  private long datedPosition;

  private long datedMs;

  /** {@code otherBytes} is the size of other files that count towards the size limit. */
  OutputRetention(OutputLimits limits, LongSupplier otherBytes) {
    this.limits = limits;
    this.otherBytes = otherBytes;
  }

  /**
   * Returns whether the log has grown enough, or enough time has passed, for another {@link #run}.
   */
  boolean isDue(SegmentedJournal log, long nowMs) {
    long intervalMs = Math.min(CHECK_INTERVAL_MS, limits.segmentAgeMs());
    return otherBytes.getAsLong() > 0
        || log.appendedBytes() - checkedBytes >= limits.segmentBytes() / 4
        || Math.abs(nowMs - checkedAtMs) >= intervalMs; // the clock may be set back
  }

  /**
   * Deletes the segments that exceed a limit.
   *
   * @param heldFrom the first position that is still needed. It is kept regardless of the limits.
   * @param nowMs the time of a {@link RetentionClock}.
   */
  void run(SegmentedJournal log, long heldFrom, long nowMs) {
    checkedBytes = log.appendedBytes();
    checkedAtMs = nowMs;
    log.prune(0); // retries a deletion that failed
    List<SegmentUsage> segments = log.usage();
    assert !segments.isEmpty() : "an open log has an active segment";
    int active = segments.size() - 1;
    rollIfOld(log, segments.get(active), nowMs);
    // Leave room for the preallocated next segment, and for what is appended until the next run.
    long bytes =
        limits.segmentBytes()
            + otherBytes.getAsLong()
            + segments.stream().mapToLong(SegmentUsage::bytes).sum();
    for (int i = 0; i < active && segments.get(i).lastSequence() < heldFrom; i++) {
      SegmentUsage segment = segments.get(i);
      // Right after a roll the active segment is empty, and subscribers still read the one before.
      boolean isOverSize = bytes > limits.maxBytes() && i < active - 1;
      if (!isOverSize && nowMs - timeMs(log, segment.lastSequence()) <= limits.maxAgeMs()) {
        break;
      }
      bytes -= segment.bytes();
      log.prune(segment.lastSequence());
    }
  }

  /**
   * Rolls an old active segment. A service with few outputs would otherwise take years to fill a
   * segment.
   */
  private void rollIfOld(SegmentedJournal log, SegmentUsage active, long nowMs) {
    if (active.lastSequence() < active.firstSequence()) {
      return;
    }
    if (active.firstSequence() != activeFirst) {
      activeFirst = active.firstSequence();
      activeSinceMs = nowMs;
    } else if (nowMs - activeSinceMs >= limits.segmentAgeMs()) {
      log.rollSoon();
    }
  }

  private long timeMs(SegmentedJournal log, long position) {
    if (position != datedPosition) {
      try (JournalCursor cursor = log.cursor(position)) {
        if (!cursor.next()) {
          return Long.MAX_VALUE; // the log was truncated just now
        }
        RecordFlyweight record = new RecordFlyweight();
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        datedMs = TimeUnit.NANOSECONDS.toMillis(record.timestampNs());
        datedPosition = position;
      }
    }
    return datedMs;
  }
}
