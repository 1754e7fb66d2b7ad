package io.hotpair.engine.backup;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * What was restored of one cluster.
 *
 * @param name of the cluster.
 * @param clusterId the new id, which differs from the original's.
 * @param sequence of the last restored record. All later ones are left out.
 * @param time of that record.
 * @param snapshotSequence the snapshot from which the nodes replay; 0 if they start at record 1.
 * @param outputs number of outputs that were restored.
 * @param backupSequence of the last record in the backup.
 * @param backupTime up to which the backup contains every committed record.
 */
@NullMarked
public record RestoredCluster(
    String name,
    long clusterId,
    long sequence,
    Instant time,
    long snapshotSequence,
    long outputs,
    long backupSequence,
    Instant backupTime) {}
