package io.hotpair.engine.internal.launch;

import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.ThreadingMode;
import io.hotpair.engine.internal.host.DriverFactory;
import io.hotpair.engine.internal.snapshot.SnapshotSchedule;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The validated settings for snapshots and journal retention.
 *
 * @param schedule when snapshots are due on a hot standby.
 * @param primaryFactor the factor by which the primary stretches the schedule, or 0 if the primary
 *     takes no snapshots.
 * @param cpuPercent the share of one core that taking a snapshot may use.
 * @param keep the number of snapshots to keep.
 * @param policy what happens to old journal segments.
 * @param archive the directory for archived segments, or null.
 * @param historyBytes the greatest size of the history, or 0 if only the free space limits it.
 * @param holdRecords the number of records that are kept for a joining replica without progress.
 * @param diskLowBytes the free disk space below which intake is paused.
 * @param comparesBytes whether to compare the snapshots of a service without a digest (S12).
 */
public record SnapshotSettings(
    SnapshotSchedule schedule,
    int primaryFactor,
    int cpuPercent,
    int keep,
    RetentionPolicy policy,
    Path archive,
    long historyBytes,
    long holdRecords,
    long diskLowBytes,
    boolean comparesBytes) {
  private static final int UNPACED = 100;
  private static final int DRIVER_THREADS = 3;

  /** One each for the snapshots, for the JVM's own threads, and for the kernel. */
  private static final int SPARE_PROCESSORS = 3;

  private static final long MIN_SEGMENT_BYTES = 16 << 20;
  private static final long MAX_SEGMENT_BYTES = 1 << 30;
  private static final long SHORT_HISTORY_BYTES = 1 << 30;

  /**
   * How far a joining replica must be behind to get a snapshot instead of records, as a multiple of
   * {@code hotpair.snapshot.replay.records}. At about this distance, both ways of catching up take
   * the same time.
   */
  private static final int RECORDS_TO_REPLAY = 5;

  /**
   * Returns how many records a joining replica must be behind to get a snapshot instead of the
   * records, or 0 if it never does. The snapshot replaces the replica's whole journal. A replica
   * that keeps history therefore waits for as many records as it would lose, up to a fixed number.
   *
   * @param lastSequence the replica's last record.
   */
  public long shortcutRecords(long lastSequence) {
    long least = RECORDS_TO_REPLAY * schedule.replayRecords();
    return switch (policy) {
      case KEEP, ARCHIVE -> 0;
      case DELETE -> least;
      case SPACE -> least == 0 ? 0 : Math.max(least, Math.min(lastSequence, holdRecords));
    };
  }

  /** Returns the policy in effect. Whoever counts the snapshots to keep wants no older ones. */
  public static RetentionPolicy policyOf(Settings settings) {
    return settings.isGiven(Setting.SNAPSHOT_KEEP) && !settings.isGiven(Setting.RETENTION)
        ? RetentionPolicy.DELETE
        : settings.getEnum(Setting.RETENTION, RetentionPolicy.class);
  }

  /** Returns the settings of a cluster that is only tried out, and must not take half of a disk. */
  public static Settings withShortHistory(Settings settings) {
    return settings.isGiven(Setting.RETENTION_BYTES)
        ? settings
        : settings.with(Setting.RETENTION_BYTES, SHORT_HISTORY_BYTES);
  }

  /** Returns the target size of a journal segment. The journal is pruned only in whole segments. */
  long segmentBytes() {
    long quarter = schedule.bytes() == 0 ? MAX_SEGMENT_BYTES : schedule.bytes() / 4;
    return Math.max(MIN_SEGMENT_BYTES, Math.min(quarter, MAX_SEGMENT_BYTES));
  }

  /** Unless the user has set a limit, a node with spare cores does not pace its snapshots. */
  static int cpuPercent(Settings settings, int processors) {
    boolean isShared =
        settings.getEnum(Setting.THREADS, ThreadingMode.class) == ThreadingMode.SHARED;
    int busy = (isShared ? 1 : 2) + (DriverFactory.isPinned(settings) ? DRIVER_THREADS : 0);
    return processors - busy >= SPARE_PROCESSORS && !settings.isGiven(Setting.SNAPSHOT_CPU_PERCENT)
        ? UNPACED
        : settings.getInt(Setting.SNAPSHOT_CPU_PERCENT);
  }

  static SnapshotSettings of(Settings settings) {
    RetentionPolicy policy = policyOf(settings);
    String archive = settings.get(Setting.RETENTION_ARCHIVE_DIR);
    if (policy == RetentionPolicy.ARCHIVE && archive.isEmpty()) {
      throw settings.refuse(Setting.RETENTION_ARCHIVE_DIR, "must be set to archive segments");
    }
    long operations = settings.getLong(Setting.SNAPSHOT_OPERATIONS);
    long bytes = settings.getLong(Setting.SNAPSHOT_BYTES);
    long seconds = settings.getLong(Setting.SNAPSHOT_INTERVAL_S);
    boolean isOff = operations == 0 && bytes == 0 && seconds == 0;
    long replayRecords = settings.getLong(Setting.SNAPSHOT_REPLAY_RECORDS);
    long intervalNs = TimeUnit.SECONDS.toNanos(seconds);
    long digests = settings.getLong(Setting.DIGEST_INTERVAL);
    return new SnapshotSettings(
        new SnapshotSchedule(operations, bytes, intervalNs, isOff ? 0 : replayRecords, digests),
        settings.getInt(Setting.SNAPSHOT_PRIMARY_FACTOR),
        cpuPercent(settings, Runtime.getRuntime().availableProcessors()),
        settings.getInt(Setting.SNAPSHOT_KEEP),
        policy,
        policy == RetentionPolicy.ARCHIVE ? Path.of(archive) : null,
        settings.getLong(Setting.RETENTION_BYTES),
        settings.getLong(Setting.RETENTION_HOLD_RECORDS),
        settings.getLong(Setting.DISK_LOW_BYTES),
        settings.getBoolean(Setting.SNAPSHOT_COMPARE));
  }
}
