package io.hotpair.engine.replica;

import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.SnapshotSchedule;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The settings of snapshots and retention, checked.
 *
 * @param schedule when snapshots are due on a hot node.
 * @param primaryFactor by how much later on a primary; 0: never.
 * @param cpuPercent share of a core for taking snapshots.
 * @param keep how many snapshots are kept.
 * @param policy what becomes of old segments.
 * @param archive where they go, or null.
 * @param holdRecords most records that are kept for a follower.
 * @param diskLowBytes free space below which intake stops.
 */
record SnapshotSettings(
    SnapshotSchedule schedule,
    int primaryFactor,
    int cpuPercent,
    int keep,
    RetentionPolicy policy,
    Path archive,
    long holdRecords,
    long diskLowBytes) {
  private static final long MIN_SEGMENT_BYTES = 16 << 20;
  private static final long MAX_SEGMENT_BYTES = 1 << 30;

  /**
   * So many records are sent, journaled and applied while a snapshot comes and the rest follows.
   */
  private static final int RECORDS_TO_REPLAY = 5;

  /**
   * Records that a follower must miss to get a snapshot instead. Not where the journal is kept: it
   * would miss them for good.
   */
  long shortcutRecords() {
    return policy == RetentionPolicy.DELETE ? RECORDS_TO_REPLAY * schedule.replayRecords() : 0;
  }

  /** Target size of a journal segment: the journal is pruned in whole segments only. */
  long segmentBytes() {
    long quarter = schedule.bytes() == 0 ? MAX_SEGMENT_BYTES : schedule.bytes() / 4;
    return Math.max(MIN_SEGMENT_BYTES, Math.min(quarter, MAX_SEGMENT_BYTES));
  }

  static SnapshotSettings of(Settings settings) {
    RetentionPolicy policy = settings.getEnum(Setting.RETENTION, RetentionPolicy.class);
    String archive = settings.get(Setting.RETENTION_ARCHIVE_DIR);
    if (policy == RetentionPolicy.ARCHIVE && archive.isEmpty()) {
      throw settings.refuse(Setting.RETENTION_ARCHIVE_DIR, "must be set to archive segments");
    }
    long operations = settings.getLong(Setting.SNAPSHOT_OPERATIONS);
    long bytes = settings.getLong(Setting.SNAPSHOT_BYTES);
    long seconds = settings.getLong(Setting.SNAPSHOT_INTERVAL_S);
    boolean isOff = operations == 0 && bytes == 0 && seconds == 0;
    long replayRecords = settings.getLong(Setting.SNAPSHOT_REPLAY_RECORDS);
    return new SnapshotSettings(
        new SnapshotSchedule(
            operations, bytes, TimeUnit.SECONDS.toNanos(seconds), isOff ? 0 : replayRecords),
        settings.getInt(Setting.SNAPSHOT_PRIMARY_FACTOR),
        settings.getInt(Setting.SNAPSHOT_CPU_PERCENT),
        settings.getInt(Setting.SNAPSHOT_KEEP),
        policy,
        policy == RetentionPolicy.ARCHIVE ? Path.of(archive) : null,
        settings.getLong(Setting.RETENTION_HOLD_RECORDS),
        settings.getLong(Setting.DISK_LOW_BYTES));
  }
}
