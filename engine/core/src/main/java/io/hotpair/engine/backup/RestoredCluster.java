package io.hotpair.engine.backup;

import java.time.Instant;

/**
 * The result of a restore for one cluster.
 *
 * @param name the name of the cluster.
 * @param clusterId the new cluster id, which differs from the original cluster's id.
 * @param sequence the sequence number of the last restored record. Later records are not restored.
 * @param time the timestamp of that record.
 * @param snapshotSequence the sequence number of the snapshot from which the nodes replay, or 0 if
 *     they start at record 1.
 * @param outputs the number of restored outputs.
 * @param backupSequence the sequence number of the last record in the backup.
 * @param backupTime the time up to which the backup contains every committed record.
 */
public record RestoredCluster(
    String name,
    long clusterId,
    long sequence,
    Instant time,
    long snapshotSequence,
    long outputs,
    long backupSequence,
    Instant backupTime) {}
