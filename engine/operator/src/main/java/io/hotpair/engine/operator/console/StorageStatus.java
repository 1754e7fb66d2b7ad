package io.hotpair.engine.operator.console;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.status.LastBackup;
import io.hotpair.engine.internal.status.NodeStatus;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.operator.inspect.DiskUsage;
import io.hotpair.engine.operator.inspect.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A node's disk usage, as read from its directory.
 *
 * @param journalBytes the size of the journal
 * @param snapshots the number of snapshots
 * @param snapshotSequence the last record in the newest snapshot, or 0 if there is no snapshot
 * @param snapshotBytes the size of the newest snapshot, or 0 if there is no snapshot
 * @param snapshotAgeS the age of the newest snapshot in seconds, or 0 if there is no snapshot
 * @param allSnapshotBytes the total size of all snapshots
 * @param archiveBytes the size of the archive, or {@link DiskUsage#UNKNOWN} if there is no archive
 * @param retention the policy for journal segments that are no longer needed
 * @param lowBytes the free space below which intake pauses
 * @param backup the last backup, or empty if this node was never backed up
 */
record StorageStatus(
    long journalBytes,
    int snapshots,
    long snapshotSequence,
    long snapshotBytes,
    long snapshotAgeS,
    long allSnapshotBytes,
    long archiveBytes,
    String retention,
    long lowBytes,
    Optional<BackupAge> backup) {
  private static final String SEGMENTS = "segments";

  /**
   * The last backup and its age. The age is the time since the backup's restore point: the time up
   * to which the backup contains every committed record.
   */
  record BackupAge(LastBackup last, long seconds) {
    static BackupAge of(LastBackup last, long nowMs) {
      // A time in the future comes from a wrong clock, and must not pass for a fresh backup.
      return new BackupAge(last, Math.abs(nowMs / 1000 - last.time().getEpochSecond()));
    }

    String text() {
      return String.format(
          Locale.ROOT,
          "%s old, up to record %,d, in %s",
          age(seconds),
          last.sequence(),
          last.target());
    }
  }

  static StorageStatus of(Settings settings, long nowMs, long clusterTimeMs) {
    Path directory = Path.of(settings.get(Setting.DIR));
    SnapshotStore store = new SnapshotStore(directory);
    List<SnapshotStore.Entry> entries = store.list();
    String archive = settings.get(Setting.RETENTION_ARCHIVE_DIR);
    long sequence = 0;
    long bytes = 0;
    long ageS = 0;
    if (!entries.isEmpty()) {
      SnapshotStore.Entry newest = entries.get(0);
      try {
        bytes = Files.size(newest.path());
        long writtenMs = Files.getLastModifiedTime(newest.path()).toMillis();
        ageS = TimeUnit.MILLISECONDS.toSeconds(Math.max(0, nowMs - writtenMs));
      } catch (IOException e) {
        throw new SnapshotException("cannot read " + newest.path() + ": " + e, e);
      }
      sequence = newest.sequence();
    }
    return new StorageStatus(
        DiskUsage.realBytes(directory.resolve(SEGMENTS)),
        entries.size(),
        sequence,
        bytes,
        ageS,
        DiskUsage.realBytes(store.directory()),
        archive.isEmpty() ? DiskUsage.UNKNOWN : DiskUsage.realBytes(Path.of(archive)),
        SnapshotSettings.policyOf(settings).name().toLowerCase(Locale.ROOT),
        settings.getLong(Setting.DISK_LOW_BYTES),
        LastBackup.read(directory).map(last -> BackupAge.of(last, clusterTimeMs)));
  }

  /** Formats the status for display, using the counters of the running node. */
  List<String> text(NodeStatus node) {
    long free = node.known(CounterName.DISK_FREE_BYTES).orElse(DiskUsage.UNKNOWN);
    boolean isLow = node.value(CounterName.DISK_LOW) != 0;
    String newest =
        snapshots == 0
            ? "none"
            : String.format(
                Locale.ROOT,
                "%d using %s, newest at record %,d (%s, %s old)",
                snapshots,
                Sizes.text(allSnapshotBytes),
                snapshotSequence,
                Sizes.text(snapshotBytes),
                age(snapshotAgeS));
    return List.of(
        String.format(
            Locale.ROOT,
            "  journal from record %,d, %s; retention: %s%s",
            node.value(CounterName.FIRST_SEQUENCE),
            Sizes.text(journalBytes),
            retention,
            archiveBytes == DiskUsage.UNKNOWN ? "" : ", archive " + Sizes.text(archiveBytes)),
        "  snapshots: " + newest,
        String.format(
            Locale.ROOT,
            "  disk: %s free, intake pauses below %s%s",
            Sizes.text(free),
            Sizes.text(lowBytes),
            isLow ? ": LOW, INTAKE IS PAUSED. Free disk space" : ""),
        "  backup: " + backup.map(BackupAge::text).orElse("none of this node"));
  }

  private static String age(long seconds) {
    if (seconds < TimeUnit.MINUTES.toSeconds(2)) {
      return seconds + " s";
    }
    return seconds < TimeUnit.HOURS.toSeconds(2)
        ? TimeUnit.SECONDS.toMinutes(seconds) + " min"
        : TimeUnit.SECONDS.toHours(seconds) + " h";
  }

  Map<String, Object> toJson() {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("journalBytes", orNull(journalBytes));
    object.put("snapshots", (long) snapshots);
    object.put("snapshotSequence", snapshotSequence);
    object.put("snapshotBytes", snapshotBytes);
    object.put("snapshotAgeSeconds", snapshots == 0 ? null : snapshotAgeS);
    object.put("allSnapshotBytes", orNull(allSnapshotBytes));
    object.put("archiveBytes", orNull(archiveBytes));
    object.put("retention", retention);
    object.put("diskLowBytes", lowBytes);
    object.put("backupAgeSeconds", backup.map(BackupAge::seconds).orElse(null));
    object.put("backupSequence", backup.map(it -> it.last().sequence()).orElse(null));
    return object;
  }

  private static Long orNull(long bytes) {
    return bytes == DiskUsage.UNKNOWN ? null : bytes;
  }
}
