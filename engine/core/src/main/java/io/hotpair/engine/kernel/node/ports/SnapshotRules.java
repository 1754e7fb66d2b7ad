package io.hotpair.engine.kernel.node.ports;

/** The decisions that every snapshot store shares, whether it uses files or is simulated. */
public final class SnapshotRules {
  private SnapshotRules() {}

  /** Returns the first record to retain for a joining replica, which may hold only so many back. */
  public static long heldFrom(long needed, long lastSequence, long maxHeldRecords) {
    return Math.max(needed, lastSequence - maxHeldRecords);
  }

  /** Returns the last record that may be pruned. The oldest snapshot must stay replayable. */
  public static long pruneUpTo(long oldestSnapshot, long heldFrom) {
    return Math.min(oldestSnapshot, heldFrom - 1);
  }

  /** Returns whether a chunk continues the partial snapshot, or begins a different snapshot. */
  public static boolean isNext(SnapshotChunk chunk, boolean isDifferent, long partialLength) {
    return chunk.offset() == (isDifferent ? 0 : partialLength);
  }
}
