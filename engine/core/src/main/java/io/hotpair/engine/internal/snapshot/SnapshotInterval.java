package io.hotpair.engine.internal.snapshot;

import java.util.function.IntSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Measures the records, bytes and time since the last snapshot began, and compares them with the
 * {@link SnapshotSchedule}. Not thread-safe.
 */
final class SnapshotInterval {
  /** A snapshot is overdue once the journal has grown by this many intervals since its start. */
  private static final int OVERDUE_INTERVALS = 2;

  private final SnapshotStore store;
  private final JournalSource source;
  private final SnapshotSchedule schedule;
  private final IntSupplier factor;
  private final NanoClock clock;
  private long lastSequence;
  private long lastBytes;
  private long lastNs;

  SnapshotInterval(
      SnapshotStore store,
      JournalSource source,
      SnapshotSchedule schedule,
      IntSupplier factor,
      NanoClock clock) {
    this.store = store;
    this.source = source;
    this.schedule = schedule;
    this.factor = factor;
    this.clock = clock;
    restartAt(store.newest().sequence());
  }

  void restartAt(long sequence) {
    lastBytes = source.journal().appendedBytes();
    lastNs = clock.nanoTime();
    lastSequence = sequence;
  }

  /** Counts the records from the newest stored snapshot again. */
  void onNotTaken() {
    lastSequence = store.newest().sequence();
  }

  void onInstalled(long sequence) {
    lastSequence = Math.max(lastSequence, sequence);
  }

  /** Returns the last record of the snapshot in progress, or else of the previous snapshot. */
  long lastSequence() {
    return lastSequence;
  }

  /**
   * Returns the sequence at which to take a scheduled snapshot. That is the last committed record
   * at which the live node computed a digest. If no digest has been computed yet, returns the last
   * committed sequence.
   */
  long target() {
    long committed = source.committed();
    long digestInterval = schedule.digestInterval();
    return committed < digestInterval ? committed : committed / digestInterval * digestInterval;
  }

  /** Returns whether the node takes scheduled snapshots in its current role. */
  boolean isEnabled() {
    return factor.getAsInt() > 0;
  }

  /** Returns whether a snapshot would be worth taking only to speed up the next start. */
  boolean isReplayLong() {
    return isEnabled() && schedule.isReplayLong(target() - lastSequence, store.newest());
  }

  /**
   * Returns whether one of the configured snapshot intervals has passed. A snapshot that would
   * merely speed up the next start is not urgent. If the background replay falls behind under load,
   * the snapshot eventually becomes urgent, which keeps the journal bounded.
   */
  boolean isUrgent() {
    return havePassed(factor.getAsInt());
  }

  /** Returns whether a hot standby's next snapshot would be overdue, whatever the node's role. */
  boolean isOverdue() {
    return havePassed(OVERDUE_INTERVALS);
  }

  /** Returns whether the journal has outgrown the snapshot in progress. Time does not count. */
  boolean isFallingBehind() {
    long bytes = source.journal().appendedBytes() - lastBytes;
    long records = target() - lastSequence;
    int intervals = OVERDUE_INTERVALS * factor.getAsInt();
    return schedule.isDue(records, bytes, 0, intervals)
        || (intervals > 0 && schedule.isReplayOverdue(records, store.newest()));
  }

  private boolean havePassed(int intervals) {
    long bytes = source.journal().appendedBytes() - lastBytes;
    long elapsedNs = clock.nanoTime() - lastNs;
    return schedule.isDue(target() - lastSequence, bytes, elapsedNs, intervals);
  }
}
