package io.hotpair.engine.internal.snapshot;

import java.nio.file.Path;

/**
 * Receives infrequent snapshot events, for logging and tests. Methods may be called on any thread
 * and must not block.
 */
public interface SnapshotEvents {
  /** A listener that ignores all events. */
  SnapshotEvents NONE = new SnapshotEvents() {};

  default void onTaken(Snapshotter.Taken taken) {}

  /** Called when taking a snapshot fails. The snapshot is retried after a delay. */
  default void onNotTaken(long sequence, String why) {}

  /** Precedes the report of a failed snapshot or proof. The service may have caused the failure. */
  default void onThrown(Throwable failure) {}

  /** Called when the state replayed for a snapshot differs from the live state. */
  default void onDivergence(SnapshotDivergenceException divergence) {}

  /** Called when the state of the proof changes. A failure counts until a proof passes. */
  default void onProofTransition(
      SnapshotProof.State from, SnapshotProof.State to, boolean hasFailed, String reason) {}

  /** Called when an instance has restored a snapshot, and matched the live state at a record. */
  default void onProven(long sequence) {}

  /**
   * Called when an instance has failed to do so on its way to a record. Pruning stops.
   *
   * @param isPruned whether the node can start only from a snapshot.
   */
  default void onProofFailed(long sequence, ProofFailedException failure, boolean isPruned) {}

  /** Called when a stored snapshot cannot be tested, so that pruning waits for the next one. */
  default void onProofPostponed(String why) {}

  /** Called when the heap had no room for the proof. Pruning continues. */
  default void onProofWaived() {}

  /** Called when a snapshot is skipped because it cannot be used. */
  default void onSkipped(Path path, String why) {}

  /** Reports the progress of a snapshot transfer from the primary. */
  default void onReceiving(long sequence, long bytes, long totalBytes) {}

  /** Called when a snapshot from the primary has been fully received and fsynced. */
  default void onReceived(long sequence, long totalBytes) {}

  /** Called when a snapshot that is not of this node's history has been moved to a directory. */
  default void onSetAside(long sequence, Path directory) {}

  /** Called after the journal has been pruned, with its new first sequence number. */
  default void onPruned(long firstSequence) {}

  /**
   * Called when old snapshots or segments cannot be deleted or archived. The work is retried after
   * a delay.
   */
  default void onRetentionFailed(String why) {}

  /** Called when deleting and archiving succeed after an earlier failure. */
  default void onRetentionRecovered() {}
}
