package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.snapshot.HistoryBudget;
import io.hotpair.engine.internal.snapshot.HistoryBudget.Part;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.writer.SegmentUsage;
import io.hotpair.journal.writer.SegmentedJournal;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps the output log within its limits and its share of the free space, by deleting whole
 * segments. Use this class on one background thread.
 */
final class OutputRetention {

  private static final long CHECK_INTERVAL_MS = 10_000;

  /**
   * A joining replica may have to give up its own outputs, so it gets several times the minimum.
   */
  private static final int MINIMUMS_TO_SEND = 8;

  private final OutputLimits limits;
  private final HistoryBudget budget;
  private final LongSupplier otherBytes;
  private long checkedBytes;
  private long checkedAtMs;

  /**
   * The first position of the active segment, and the time at which the segment was first seen with
   * an output.
   */
  private long activeFirst;

  private long activeSinceMs;

  private Origin lastRead = new Origin(0, 0, 0);
  private long firstRecent;
  private long firstToSend;

  /** When and by which record the output at a position was made. */
  private record Origin(long position, long timeMs, long sequence) {}

  /** {@code otherBytes} is the size of other files that count towards the size limit. */
  OutputRetention(OutputLimits limits, HistoryBudget budget, LongSupplier otherBytes) {
    this.budget = budget;
    this.limits = limits;
    this.otherBytes = otherBytes;
  }

  /**
   * Returns whether the log has grown enough, or enough time has passed, for another {@link #run}.
   */
  boolean isDue(SegmentedJournal log, long nowMs) {
    long intervalMs = Math.min(CHECK_INTERVAL_MS, limits.segmentAgeMs());
    return otherBytes.getAsLong() > 0
        || (limits.isHistory() && budget.isDue(Part.OUTPUTS))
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
    firstRecent = findFirstOfLast(1, segments);
    firstToSend = findFirstOfLast(MINIMUMS_TO_SEND, segments);
    // Leave room for the preallocated next segment, and for what is appended until the next run.
    long bytes =
        limits.segmentBytes()
            + otherBytes.getAsLong()
            + segments.stream().mapToLong(SegmentUsage::bytes).sum();
    for (int i = 0; i <= active; i++) {
      SegmentUsage segment = segments.get(i);
      boolean isNeeded = i == active || segment.lastSequence() >= heldFrom;
      // Right after a roll the active segment is empty, and subscribers still read the one before.
      boolean mayMakeRoom = !isNeeded && i < active - 1;
      boolean isOverSize =
          limits.isHistory()
              ? budget.mustDelete(
                  Part.OUTPUTS, bytes, mayMakeRoom ? offerOf(log, segment) : HistoryBudget.NOTHING)
              : mayMakeRoom && bytes > limits.maxBytes();
      if (!isOverSize && (isNeeded || !isExpired(log, segment, nowMs))) {
        break;
      }
      bytes -= segment.bytes();
      log.prune(segment.lastSequence());
    }
  }

  /**
   * Returns the first output that a joining replica must wait for, as of the last {@link #run}. It
   * is 0 if the replica needs all.
   */
  long firstToSend() {
    return firstToSend;
  }

  /** Returns where the newest segments begin that make up this many minimums of history, or 0. */
  private long findFirstOfLast(int minimums, List<SegmentUsage> segments) {
    long bytes = 0;
    for (SegmentUsage segment : segments.reversed()) {
      bytes += segment.bytes();
      if (limits.isHistory() && budget.isEnough(bytes / minimums)) {
        return segment.firstSequence();
      }
    }
    return 0;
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

  private long offerOf(SegmentedJournal log, SegmentUsage segment) {
    if (segment.lastSequence() >= firstRecent) {
      return HistoryBudget.NOTHING;
    }
    try {
      return originOf(log, segment.lastSequence()).sequence();
    } catch (JournalException | IllegalArgumentException e) {
      return 0; // an unreadable output must not keep all later ones
    }
  }

  private boolean isExpired(SegmentedJournal log, SegmentUsage segment, long nowMs) {
    return limits.maxAgeMs() != OutputLimits.NONE
        && nowMs - originOf(log, segment.lastSequence()).timeMs() > limits.maxAgeMs();
  }

  private Origin originOf(SegmentedJournal log, long position) {
    if (position != lastRead.position()) {
      try (JournalCursor cursor = log.cursor(position)) {
        if (!cursor.next()) {
          return new Origin(position, Long.MAX_VALUE, HistoryBudget.NOTHING); // truncated just now
        }
        OutputRecord output = cursor.output(new OutputRecord());
        lastRead =
            new Origin(
                position, TimeUnit.NANOSECONDS.toMillis(output.timestampNs()), output.madeBy());
      }
    }
    return lastRead;
  }
}
