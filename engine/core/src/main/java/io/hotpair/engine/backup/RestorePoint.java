package io.hotpair.engine.backup;

import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.manifest.BackupFile.Snapshot;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.scan.BackupScan;
import io.hotpair.journal.scan.JournalScan;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A sequence number to which a backup can be restored.
 *
 * @param base the snapshot from which replay starts, or null to replay from record 1.
 * @param neededOutput the position of the first output that a link to another component still has
 *     to deliver.
 */
record RestorePoint(
    Path backup,
    BackupManifest manifest,
    long sequence,
    @Nullable Snapshot base,
    long neededOutput) {

  /**
   * Returns the restore point for a sequence number, or empty if the backup does not cover that
   * number. The point uses the newest suitable snapshot that is older than the record {@code
   * snapshotBefore}.
   */
  static Optional<RestorePoint> find(
      Path backup, BackupManifest manifest, long sequence, long snapshotBefore) {
    Snapshot base =
        manifest.snapshots().stream()
            .filter(it -> it.sequence() <= sequence && it.sequence() < snapshotBefore)
            .reduce((older, newer) -> newer)
            .orElse(null);
    return sequence >= 1 && manifest.reachFrom(base == null ? 0 : base.sequence()) >= sequence
        ? Optional.of(new RestorePoint(backup, manifest, sequence, base, Long.MAX_VALUE))
        : Optional.empty();
  }

  /**
   * Returns the sequence number of the last record at or before a time, or 0 if the backup does not
   * cover that time.
   */
  static long sequenceAt(Path backup, BackupManifest manifest, long timeNs) {
    if (timeNs > manifest.untilNs()) {
      return 0;
    }
    long from = 0;
    for (Snapshot snapshot : manifest.snapshots()) {
      if (snapshot.timestampNs() <= timeNs) {
        from = snapshot.sequence();
      }
    }
    for (Segment segment : manifest.journal()) {
      if (segment.firstNs() <= timeNs) {
        from = Math.max(from, segment.lastNs() <= timeNs ? segment.last() : segment.first());
      }
    }
    if (from == manifest.lastSequence()) {
      return from;
    }
    // A record is known to be the last one before the time only if the next record is present.
    for (Segment segment : manifest.runAround(Log.JOURNAL, from + 1)) {
      if (segment.last() > from) {
        return segment.firstNs() > timeNs ? from : search(backup, manifest, from, timeNs);
      }
    }
    return 0;
  }

  private static long search(Path backup, BackupManifest manifest, long from, long timeNs) {
    long found = from;
    try (JournalScan scan = new BackupScan(backup, manifest, Log.JOURNAL, from + 1)) {
      while (scan.next() && scan.record().timestampNs() <= timeNs) {
        found = scan.sequence();
      }
    }
    return found;
  }

  RestorePoint needingOutput(long position) {
    return new RestorePoint(backup, manifest, sequence, base, Math.min(neededOutput, position));
  }

  long epoch() {
    return manifest.epochs().epochOf(sequence);
  }

  long baseSequence() {
    return base == null ? 0 : base.sequence();
  }

  long baseOutputs() {
    return base == null ? 0 : base.outputs();
  }

  /**
   * Returns the contiguous output log segments around this restore point's snapshot. Replay
   * recreates any outputs after these segments.
   */
  List<Segment> outputRun() {
    List<Segment> run = manifest.runAround(Log.OUTPUTS, baseOutputs());
    return run.isEmpty() ? manifest.runAround(Log.OUTPUTS, baseOutputs() + 1) : run;
  }

  /**
   * Returns the time until which the state at this point was current, as far as the backup shows.
   */
  long currentUntilNs() {
    if (sequence == manifest.lastSequence()) {
      return manifest.untilNs();
    }
    if (manifest.reachFrom(sequence) == sequence) {
      return 0;
    }
    try (JournalScan scan = scan(Log.JOURNAL, sequence + 1)) {
      return scan.next() ? scan.record().timestampNs() : 0;
    }
  }

  /** Returns the time since which a restore to this point has all outputs. */
  long outputsSinceNs() {
    long snapshotNs = base == null ? 0 : base.timestampNs();
    return outputRun().stream().mapToLong(Segment::firstNs).reduce(snapshotNs, Math::min);
  }

  JournalScan scan(Log log, long from) {
    return new BackupScan(backup, manifest, log, from);
  }
}
