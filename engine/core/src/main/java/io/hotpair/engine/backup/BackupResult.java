package io.hotpair.engine.backup;

import java.nio.file.Path;
import java.util.List;

/**
 * The result of one backup run for one cluster.
 *
 * @param cluster the name of the cluster.
 * @param directory the directory that contains the cluster's backup.
 * @param lastSequence the sequence number of the last committed record in the backup.
 * @param addedRecords the number of journal records that this run added.
 * @param addedBytes the size of the files that this run added.
 * @param totalBytes the size of all files of the backup.
 * @param restorable the sequence numbers to which the backup can be restored, in ascending order.
 * @param missedRecords the records that the node pruned before this run could copy them. The backup
 *     cannot be restored to any of these records.
 * @param missedOutputs the positions in the output log that the node pruned before this run could
 *     copy them.
 */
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
