package io.hotpair.journal.manifest;

import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.manifest.BackupFile.Snapshot;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.SkipTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes a complete backup. A file belongs to the backup only if the manifest lists it.
 *
 * @param source the node from which the most recent backup run read.
 * @param epochs the epochs of all records up to the end of the backup. Do not modify the table.
 * @param untilNs the time up to which the backup is known to contain every committed record.
 * @param journal the journal segments in ascending order. There is a gap where the node had pruned
 *     records.
 * @param outputs the output segments in ascending order, which may also have gaps.
 * @param snapshots the snapshots in ascending order.
 * @param skips the skipped operations up to the end of the backup.
 */
public record BackupManifest(
    Source source,
    EpochTable epochs,
    long untilNs,
    List<Segment> journal,
    List<Segment> outputs,
    List<Snapshot> snapshots,
    SkipTable skips) {
  /** A node, its cluster, and the register that the node followed. */
  public record Source(String clusterName, long clusterId, long registerId, int nodeId) {}

  /** Copies the lists. */
  public BackupManifest {
    journal = List.copyOf(journal);
    outputs = List.copyOf(outputs);
    snapshots = List.copyOf(snapshots);
  }

  /** Describes a backup without skipped operations. */
  public BackupManifest(
      Source source,
      EpochTable epochs,
      long untilNs,
      List<Segment> journal,
      List<Segment> outputs,
      List<Snapshot> snapshots) {
    this(source, epochs, untilNs, journal, outputs, snapshots, SkipTable.NONE);
  }

  /** Returns the sequence of the last record that can be restored. */
  public long lastSequence() {
    return epochs.lastSequence();
  }

  /** Returns the files of one log. */
  public List<Segment> segments(Log log) {
    return log == Log.JOURNAL ? journal : outputs;
  }

  /** Returns all files. */
  public List<BackupFile> files() {
    List<BackupFile> files = new ArrayList<>(snapshots);
    files.addAll(journal);
    files.addAll(outputs);
    return files;
  }

  /** Returns the gap-free run of segments that contains a record; empty if none contains it. */
  public List<Segment> runAround(Log log, long sequence) {
    List<Segment> all = segments(log);
    int from = 0;
    for (int i = 0; i < all.size(); i++) {
      if (i + 1 == all.size() || all.get(i + 1).first() != all.get(i).last() + 1) {
        if (all.get(from).first() <= sequence && sequence <= all.get(i).last()) {
          return all.subList(from, i + 1);
        }
        from = i + 1;
      }
    }
    return List.of();
  }

  /** Returns the last sequence that replay can reach from the state at the given sequence. */
  public long reachFrom(long sequence) {
    List<Segment> run = runAround(Log.JOURNAL, sequence + 1);
    return run.isEmpty() ? sequence : run.get(run.size() - 1).last();
  }
}
