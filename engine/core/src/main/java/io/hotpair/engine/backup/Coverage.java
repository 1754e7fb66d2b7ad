package io.hotpair.engine.backup;

import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.manifest.BackupFile.Snapshot;
import io.hotpair.journal.manifest.BackupManifest;
import java.util.ArrayList;
import java.util.List;

/** Calculates from a manifest what a backup covers. */
final class Coverage {
  private Coverage() {}

  /** Returns the sequences that can be restored, in ascending order. */
  static List<SequenceRange> restorable(BackupManifest manifest) {
    List<SequenceRange> ranges = new ArrayList<>();
    long reached = manifest.reachFrom(0);
    if (reached > 0) {
      ranges.add(new SequenceRange(1, reached));
    }
    for (Snapshot snapshot : manifest.snapshots()) {
      if (snapshot.sequence() > reached) {
        reached = manifest.reachFrom(snapshot.sequence());
        ranges.add(new SequenceRange(snapshot.sequence(), reached));
      }
    }
    return ranges;
  }

  /**
   * Returns the gaps in the backup's copy of a log, after the given sequence number. Returns an
   * empty list if the log has no such gaps. With sequence number 0, records missing before the
   * first segment do not count as a gap.
   */
  static List<SequenceRange> gapsAfter(BackupManifest manifest, Log log, long sequence) {
    List<SequenceRange> gaps = new ArrayList<>();
    long last = sequence;
    for (Segment segment : manifest.segments(log)) {
      if (last > 0 && segment.first() > last + 1) {
        gaps.add(new SequenceRange(last + 1, segment.first() - 1));
      }
      last = Math.max(last, segment.last());
    }
    if (log == Log.JOURNAL && last > 0 && last < manifest.lastSequence()) {
      gaps.add(new SequenceRange(last + 1, manifest.lastSequence()));
    }
    return gaps;
  }

  static long lastOutput(BackupManifest manifest) {
    List<Segment> outputs = manifest.outputs();
    return outputs.isEmpty() ? 0 : outputs.get(outputs.size() - 1).last();
  }

  /**
   * Returns a manifest that omits the files that are needed only to restore a time before the
   * cutoff. Outputs that the node still retains are never omitted, because subscribers and links
   * may need them after a restore.
   */
  static BackupManifest since(BackupManifest manifest, long cutoffNs, long firstRetainedOutput) {
    Snapshot base =
        manifest.snapshots().stream()
            .filter(snapshot -> snapshot.timestampNs() <= cutoffNs)
            .reduce((older, newer) -> newer)
            .orElse(null);
    if (base == null) {
      return manifest;
    }
    long firstOutput = Math.min(base.outputs() + 1, firstRetainedOutput);
    return new BackupManifest(
        manifest.source(),
        manifest.epochs(),
        manifest.untilNs(),
        manifest.journal().stream().filter(it -> it.last() > base.sequence()).toList(),
        manifest.outputs().stream().filter(it -> it.last() >= firstOutput).toList(),
        manifest.snapshots().stream().filter(it -> it.sequence() >= base.sequence()).toList(),
        manifest.skips());
  }
}
