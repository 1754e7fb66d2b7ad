package io.hotpair.engine.backup;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What one run of a backup has done for one cluster.
 *
 * @param cluster name of the cluster.
 * @param directory that contains its backup.
 * @param lastSequence the last committed record in the backup.
 * @param addedRecords number of journal records that this run added.
 * @param addedBytes length of the files that this run added.
 * @param totalBytes length of all files of the backup.
 * @param restorable the sequences to which the backup can be restored, in ascending order.
 * @param missedRecords records that the node had pruned since the previous run. The backup cannot
 *     be restored to any of them.
 * @param missedOutputs positions in the output log that the node had pruned since the previous run.
 */
@NullMarked
public record BackupResult(
    String cluster,
    Path directory,
    long lastSequence,
    long addedRecords,
    long addedBytes,
    long totalBytes,
    List<SequenceRange> restorable,
    List<SequenceRange> missedRecords,
    List<SequenceRange> missedOutputs) {
  /** Copies the lists. */
  public BackupResult {
    restorable = List.copyOf(restorable);
    missedRecords = List.copyOf(missedRecords);
    missedOutputs = List.copyOf(missedOutputs);
  }
}
