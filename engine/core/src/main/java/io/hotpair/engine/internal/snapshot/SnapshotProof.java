package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.model.RulesFeature;
import java.util.function.LongSupplier;

/**
 * Tracks whether this launch has proven that the service restores its snapshots (S3).
 *
 * <p>Halfway to a snapshot, the second instance writes a <i>trial snapshot</i> and is discarded. A
 * fresh instance restores the trial, replays the other half, and must reproduce the live digests.
 * Only that instance writes the real snapshot. Records therefore follow the trial even in a quiet
 * cluster, and a faulty snapshot never reaches a restart, a joining replica or a backup.
 *
 * <p>{@link Snapshotter} does this work. Not thread-safe.
 */
final class SnapshotProof {
  /** A sequence number that no replay reaches. */
  static final long NEVER = Long.MAX_VALUE;

  /** Bounds the instances that a nearly idle service leaks. */
  private static final int MAX_TRIALS = 3;

  private enum State {
    /** The next snapshot needs a proof. */
    DUE,
    /** The instance is on its way to the trial. */
    PLANNED,
    /** A fresh instance restores the trial, or replays what follows. */
    TESTING,
    /**
     * The trial was restored, but no operation followed it. That shows little, because any service
     * restores an empty state. The next operations get another trial.
     */
    INCONCLUSIVE,
    /** The heap had no room for the proof. */
    WAIVED,
    DONE
  }

  private State state = State.DUE;

  /** The service version to which the state refers. */
  private int version;

  private int trials;
  private long trialAt;
  private int triedVersion;
  private int failedVersion;

  /** The first snapshot that this launch has written under {@link #triedVersion}. */
  private long firstOwn = NEVER;

  /**
   * Returns the record after which an instance must write the trial, or {@link #NEVER}.
   *
   * @param halfway finds the place for a trial between the instance's record and the goal.
   */
  long plan(ShadowState instance, long goal, RuleVersions live, LongSupplier halfway) {
    if (instance.serviceVersion() > version) {
      version = instance.serviceVersion();
      state = State.DUE;
      trials = 0;
    }
    int rules = instance.state().rules().hotpair();
    // An upgraded cluster is proven from rules version 8 on. Before, a correct snapshot can lack
    // what is left in the service's buffers (S1). A new cluster goes straight from version 1 to 8.
    boolean isUpgrading =
        rules > RuleVersions.FIRST.hotpair() && !RulesFeature.BUFFERS_ARE_CLEAN.isIn(rules);
    if (isUpgrading || instance.serviceVersion() < version || hasFailed(version)) {
      return NEVER;
    }
    boolean isCurrent = rules >= live.hotpair();
    if (isCurrent
        && instance.hasAppliedOperation()
        && (state == State.DUE || state == State.INCONCLUSIVE)) {
      state = State.PLANNED;
      trialAt = halfway.getAsLong();
    }
    return switch (state) {
      case DUE -> goal;
      case PLANNED -> trialAt;
      case TESTING, INCONCLUSIVE, WAIVED, DONE -> NEVER;
    };
  }

  void onTrialWritten() {
    state = State.TESTING;
    trials++;
    if (triedVersion != version) {
      triedVersion = version;
      firstOwn = NEVER;
    }
  }

  /** Called when an instance has matched the digest at its goal. Returns true if a trial passed. */
  boolean onGoalReached(ShadowState instance) {
    if (state != State.TESTING) {
      return false;
    }
    state =
        instance.hasAppliedOperation() || trials >= MAX_TRIALS ? State.DONE : State.INCONCLUSIVE;
    return true;
  }

  /**
   * Called when the instance is gone. An unfinished proof is repeated, unless the fresh instance
   * lacked heap. Restoring can need more heap than replaying, so a node that insisted on the proof
   * might never take a snapshot.
   */
  void onInstanceLost(boolean isHeapExhausted) {
    if (state == State.PLANNED || state == State.TESTING) {
      state = state == State.TESTING && isHeapExhausted ? State.WAIVED : State.DUE;
    }
  }

  /** Called instead of {@link #onTrialWritten} if a fresh instance would not fit in the heap. */
  void waive() {
    state = State.WAIVED;
  }

  boolean isWaived() {
    return state == State.WAIVED;
  }

  /** Makes the next snapshot repeat a completed proof. */
  void expire() {
    state = state == State.DONE || isWaived() ? State.DUE : state;
  }

  boolean isDone(int serviceVersion) {
    return (state == State.DONE || isWaived()) && version == serviceVersion;
  }

  void onFailed(int serviceVersion) {
    failedVersion = Math.max(failedVersion, serviceVersion);
  }

  /** A failure is final for this launch, because a second attempt could pass by chance. */
  boolean hasFailed(int serviceVersion) {
    return serviceVersion <= failedVersion;
  }

  void onSnapshotWritten(long sequence) {
    firstOwn = Math.min(firstOwn, sequence);
  }

  /** Called when the live state has been replaced by a snapshot from the primary. */
  void onInstalled() {
    firstOwn = NEVER;
  }

  /** Returns whether a snapshot was written on the strength of this launch's latest proof. */
  boolean isOwn(long sequence) {
    return sequence >= firstOwn;
  }
}
