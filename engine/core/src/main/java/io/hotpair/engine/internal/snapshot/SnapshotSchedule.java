package io.hotpair.engine.internal.snapshot;

/**
 * Determines when snapshots are due. A value of 0 disables the corresponding trigger.
 *
 * @param operations the number of records between snapshots
 * @param bytes the number of journal bytes between snapshots
 * @param intervalNs the time between snapshots, provided that records were appended
 * @param replayRecords the maximum number of records that a starting node should have to replay
 * @param digestInterval the number of records between two digests, at which scheduled snapshots are
 *     taken
 */
public record SnapshotSchedule(
    long operations, long bytes, long intervalNs, long replayRecords, long digestInterval) {
  public SnapshotSchedule {
    if (operations < 0 || bytes < 0 || intervalNs < 0 || replayRecords < 0) {
      throw new IllegalArgumentException("a snapshot interval must not be negative");
    }
  }

  /**
   * Returns whether a snapshot is due, given the records, bytes and time since the last snapshot.
   */
  boolean isDue(long records, long journalBytes, long elapsedNs, int factor) {
    return records > 0
        && factor > 0
        && (isOver(records, operations, factor)
            || isOver(journalBytes, bytes, factor)
            || isOver(elapsedNs, intervalNs, factor));
  }

  /**
   * Returns whether replaying this many records at startup would be slow enough to justify another
   * snapshot.
   */
  public boolean isReplayLong(long records, SnapshotStore.Newest newest) {
    return replayRecords > 0 && records >= replayRecords && newest.isWorth(records);
  }

  /**
   * Returns whether the records since the start of a snapshot make a restart markedly slower. For a
   * large state, that takes half of the records that are worth a snapshot.
   */
  boolean isReplayOverdue(long records, SnapshotStore.Newest newest) {
    return isOver(records, replayRecords, 1) && newest.isWorth(2 * records);
  }

  private static boolean isOver(long value, long interval, int factor) {
    return interval > 0 && value / factor >= interval;
  }
}
