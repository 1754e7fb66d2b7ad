package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.pipeline.ApplyStage;
import io.hotpair.engine.kernel.node.pipeline.Pipeline;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.outputs.CopiedOutputs;

/**
 * Determines what a node outside the view is waiting for, and how far that work has come (J3). Used
 * on the sequencing thread.
 */
public final class JoinProgress {
  /** The phases of a join. A join can skip phases, and can return to an earlier one. */
  public enum Phase {
    ALIGNING,
    FETCHING_SNAPSHOT,
    VERIFYING_SNAPSHOT,
    COPYING_OUTPUTS,
    AWAITING_SPACE,
    RESTORING,
    FETCHING_RECORDS,
    APPLYING,
    TRIAL
  }

  /**
   * The state of a join at one moment.
   *
   * @param snapshot the sequence of the last snapshot that has begun to arrive, or 0.
   * @param position a number that rises as the phase's work on that snapshot advances.
   * @param lag the number of the primary's records that this node has not applied.
   * @param graceNs how long the phase may normally show no progress.
   */
  public record Sample(Phase phase, long snapshot, long position, long lag, long graceNs) {}

  /** Verification reports no progress, so it gets the time that a slow disk needs: 10 MB/s. */
  private static final long VERIFY_NS_PER_BYTE = 100;

  private final ReplicaProtocol protocol;
  private final Pipeline pipeline;
  private final ApplyStage applyStage;
  private final SnapshotTransfers snapshots;
  private long snapshot;
  private long committedBefore;

  JoinProgress(
      ReplicaProtocol protocol,
      Pipeline pipeline,
      ApplyStage applyStage,
      SnapshotTransfers snapshots) {
    this.protocol = protocol;
    this.pipeline = pipeline;
    this.applyStage = applyStage;
    this.snapshots = snapshots;
  }

  /**
   * Returns whether this node is outside the view. An observer or an inactive node counts only
   * while it is behind.
   */
  public boolean isJoining() {
    return protocol.isOutside()
        && protocol.isFollowing()
        && (!protocol.role().isBystander()
            || !protocol.isNear()
            || protocol.alignment().needsSnapshot()
            || pipeline.isRestoring());
  }

  /** Returns the current state. This method allocates, so call it about once a second. */
  public Sample sample() {
    Phase phase = phase();
    committedBefore = protocol.committed();
    if (snapshots.partialSequence() != 0) {
      snapshot = snapshots.partialSequence();
    }
    long lag = protocol.alignment().heldByPrimary() - applyStage.applied();
    CopiedOutputs copied = snapshots.copiedOutputs();
    long position =
        switch (phase) {
          case FETCHING_SNAPSHOT -> snapshots.partialLength();
          case COPYING_OUTPUTS -> copied == null ? 0 : copied.position();
          case RESTORING -> snapshots.installedOutputs() + applyStage.state().restoredFrames();
          case TRIAL -> -lag;
          case ALIGNING, VERIFYING_SNAPSHOT, AWAITING_SPACE, FETCHING_RECORDS, APPLYING -> 0;
        };
    long graceNs =
        switch (phase) {
          case VERIFYING_SNAPSHOT -> snapshots.partialLength() * VERIFY_NS_PER_BYTE;
          case TRIAL -> protocol.probation().lengthNs();
          default -> 0;
        };
    return new Sample(phase, snapshot, position, lag, graceNs);
  }

  /** Returns a number that changes while a snapshot arrives or is restored. Allocates nothing. */
  public long snapshotWork() {
    if (!protocol.isOutside()) {
      return 0;
    }
    CopiedOutputs copied = snapshots.copiedOutputs();
    return snapshots.partialLength()
        + (copied == null ? 0 : copied.position())
        + snapshots.installedOutputs()
        + applyStage.state().restoredFrames();
  }

  private Phase phase() {
    if (pipeline.isRestoring()) {
      return Phase.RESTORING;
    }
    if (!protocol.isPrefix() || protocol.alignment().heldByPrimary() == 0) {
      return Phase.ALIGNING;
    }
    if (snapshots.received() != null) {
      return snapshots.hasSpaceForOutputs() ? Phase.COPYING_OUTPUTS : Phase.AWAITING_SPACE;
    }
    if (protocol.alignment().needsSnapshot()) {
      return snapshots.isAcceptingChunks() ? Phase.FETCHING_SNAPSHOT : Phase.VERIFYING_SNAPSHOT;
    }
    if (applyStage.applied() < committedBefore || pipeline.isBacklogged()) {
      return Phase.APPLYING;
    }
    return protocol.alignment().isCaughtUp() && protocol.isAligned()
        ? Phase.TRIAL
        : Phase.FETCHING_RECORDS;
  }
}
