package io.hotpair.engine.backup;

/**
 * The progress of one task of a backup or a restore.
 *
 * @param cluster the name of the cluster.
 * @param task what is being copied: {@code journal}, {@code outputs} or {@code snapshot}.
 * @param fraction the completed fraction of the task, from 0 to 1.
 * @param bytes the uncompressed bytes that this run has processed so far, in all tasks.
 */
public record CopyProgress(String cluster, String task, double fraction, long bytes) {}
