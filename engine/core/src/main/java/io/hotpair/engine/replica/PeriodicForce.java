package io.hotpair.engine.replica;

import io.hotpair.journal.ChronicleJournal;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Forces the journal every so many records or so long after the first record that is not forced,
 * whichever comes first. Nobody waits for it: it bounds what a loss of power of all hosts at once
 * can take, and costs answers only what it takes of the disk. A thread of its own, as a force may
 * take long.
 */
final class PeriodicForce {
  private static final long LONGEST_LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long SHORTEST_LOOK_NS = TimeUnit.MICROSECONDS.toNanos(50);
  private static final int LOOKS = 4;

  private final ChronicleJournal journal;
  private final long records;
  private final long intervalNs;
  private final NanoClock clock;
  private long forcedRecords;
  private long unforcedSinceNs;

  /**
   * So many records may be appended between two forces, and one may stay unforced for so long; 0
   * for no such bound.
   */
  PeriodicForce(ChronicleJournal journal, long records, long intervalNs, NanoClock clock) {

    this.journal = journal;
    this.records = records;
    this.intervalNs = intervalNs;
    this.clock = clock;
    unforcedSinceNs = clock.nanoTime();
  }

  /** How long to wait between two looks at what was appended. */
  long lookIntervalNs() {
    long nanos = intervalNs == 0 ? LONGEST_LOOK_NS : intervalNs / LOOKS;
    return Math.max(SHORTEST_LOOK_NS, Math.min(LONGEST_LOOK_NS, nanos));
  }

  int doWork() {
    long appended = journal.appendedRecords();
    long nowNs = clock.nanoTime();
    if (appended == forcedRecords) {
      unforcedSinceNs = nowNs;
      return 0;
    }
    boolean isFull = records > 0 && appended - forcedRecords >= records;
    boolean isTime = intervalNs > 0 && nowNs - unforcedSinceNs >= intervalNs;
    if (!isFull && !isTime) {
      return 0;
    }
    journal.forceAppended();
    // What came while the disk was at it counts as unforced since the force began.
    forcedRecords = appended;
    unforcedSinceNs = nowNs;
    return 1;
  }
}
