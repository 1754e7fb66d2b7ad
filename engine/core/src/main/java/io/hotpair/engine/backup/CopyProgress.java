package io.hotpair.engine.backup;

import org.jspecify.annotations.NullMarked;

/**
 * How far a backup or a restore has come with one task.
 *
 * @param cluster name of the cluster.
 * @param task what is being copied: {@code journal}, {@code outputs} or {@code snapshot}.
 * @param fraction of the task that is done, 0 to 1.
 * @param bytes uncompressed bytes that this run has processed so far, in all tasks.
 */
@NullMarked
public record CopyProgress(String cluster, String task, double fraction, long bytes) {}
