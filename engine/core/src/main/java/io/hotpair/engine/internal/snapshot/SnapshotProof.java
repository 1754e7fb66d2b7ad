package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.model.RulesFeature;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * The state machine that proves that the service restores its snapshots, and decides whether the
 * node may prune (S3).
 *
 * <p>Halfway to a snapshot, the second instance writes a <i>trial snapshot</i> and is discarded. A
 * fresh instance restores the trial, replays the other half, and must reproduce the live digests.
 * Only that instance writes the real snapshot. Records therefore follow the trial even in a quiet
 * cluster, and a faulty snapshot never reaches a restart, a joining replica or a backup.
 *
 * <pre>
 * DUE --> PLANNED --> TESTING --> PROVEN
 *            |           |------> INCONCLUSIVE --> PLANNED
 *            |           |------> FAILED
 *            '-----------'------> WAIVED
 * </pre>
 *
 * <p>An idle cluster goes from DUE straight to TESTING or WAIVED. An interrupted proof returns to
 * DUE, and so does any state under a new service version. A mismatch that shows after the proof
 * also leads to FAILED.
 *
 * <p>{@link SnapshotManager} schedules the work and {@link Snapshotter} does it. Both report to
 * this class, where only {@link #transition} changes the state. Not thread-safe.
 */
public final class SnapshotProof {
  /** A sequence number that no replay reaches. */
  private static final long NEVER = Long.MAX_VALUE;

  /** Bounds the instances that a nearly idle service leaks. */
  private static final int MAX_TRIALS = 3;

  private static final long REPEAT_INTERVAL_NS = TimeUnit.HOURS.toNanos(1);

  /** How far the proof of the current service version has come. */
  public enum State {
    /** The next snapshot needs a proof. */
    DUE,
    /** The second instance is replaying up to the trial. */
    PLANNED,
    /** A fresh instance restores the trial, or replays what follows. */
    TESTING,
    /** The fresh instance has matched the live state. */
    PROVEN,
    /** No operation followed the trial, which shows little. The next operations get another. */
    INCONCLUSIVE,
    /** The node lacks the memory for a proof, and takes snapshots without one. */
    WAIVED,
    /** The node takes no snapshots. It does not retry, because a retry could pass by chance. */
    FAILED
  }

  /**
   * Whether retention may rely on the stored snapshots. This outlasts a {@link State}: a suspect
   * snapshot is still on disk while the next proof runs.
   */
  public enum Pruning {
    /** All snapshots are from an earlier launch, which may never have proven them. */
    UNDECIDED,
    ALLOWED,
    /** An instance has failed or differed, and no snapshot has been taken since. */
    STOPPED
  }

  private final SnapshotEvents events;
  private final NanoClock clock;
  private State state = State.DUE;
  private Pruning pruning = Pruning.UNDECIDED;

  /** The service version to which the state refers. */
  private int version;

  private int failedVersion;
  private int trials;
  private long trialAt;
  private long passedNs;

  /** The first snapshot that this launch has written since it began to test a service version. */
  private long firstOwn = NEVER;

  public SnapshotProof(SnapshotEvents events, NanoClock clock) {
    this.events = events;
    this.clock = clock;
  }

  private void transition(State next, Pruning nextPruning, String reason) {
    if (next == state && nextPruning == pruning) {
      return;
    }
    State previous = state;
    state = next;
    pruning = nextPruning;
    try {
      events.onProofTransition(previous, next, nextPruning, reason);
    } catch (OutOfMemoryError e) {
      // A query can fill the heap for a while. That must neither stop the node nor hide a verdict.
    }
  }

  /**
   * Returns the record after which an instance must write the trial, or {@link #NEVER}.
   *
   * @param halfway finds the place for a trial between the instance's record and the goal.
   */
  long plan(ShadowState instance, long goal, RuleVersions live, LongSupplier halfway) {
    if (instance.serviceVersion() > version) {
      version = instance.serviceVersion();
      trials = 0;
      transition(State.DUE, pruning, "a new service version is active");
    }
    RuleVersions rules = instance.state().rules();
    if (rules.service() < version || isUpgrading(rules)) {
      return NEVER;
    }
    boolean isWorthTesting = rules.hotpair() >= live.hotpair() && instance.hasAppliedOperation();
    if (isWorthTesting && (state == State.DUE || state == State.INCONCLUSIVE)) {
      trialAt = halfway.getAsLong();
      transition(State.PLANNED, pruning, "the trial follows record " + trialAt);
    }
    return switch (state) {
      case DUE -> goal; // Even an idle cluster stores no snapshot without a trial.
      case PLANNED -> trialAt;
      case TESTING, PROVEN, INCONCLUSIVE, WAIVED, FAILED -> NEVER;
    };
  }

  /**
   * Before rules version 8, a correct snapshot can lack what is left in the service's buffers (S1).
   * A new cluster skips those versions.
   */
  private static boolean isUpgrading(RuleVersions rules) {
    return rules.hotpair() > RuleVersions.FIRST.hotpair()
        && !RulesFeature.BUFFERS_ARE_CLEAN.isIn(rules);
  }

  void onTrialWritten() {
    if (trials++ == 0) {
      firstOwn = NEVER;
    }
    transition(State.TESTING, pruning, "the trial is written");
  }

  /** Called when an instance has matched the live digest at its goal. */
  void onGoalReached(ShadowState instance) {
    if (state == State.TESTING) {
      passedNs = clock.nanoTime();
      boolean isFinal = instance.hasAppliedOperation() || trials >= MAX_TRIALS;
      transition(isFinal ? State.PROVEN : State.INCONCLUSIVE, pruning, "the digests match");
      events.onProven(instance.sequence());
    }
  }

  /**
   * Repeats an unfinished proof, unless the fresh instance lacked memory. Restoring can need more
   * memory than replaying, so a node that insisted on the proof might never take a snapshot.
   */
  void onInstanceLost(boolean lackedMemory) {
    if (state == State.TESTING && lackedMemory) {
      waive("the fresh instance ran out of memory");
    } else if (state == State.PLANNED || state == State.TESTING) {
      transition(State.DUE, pruning, "the instance was discarded");
    }
  }

  void waive(String reason) {
    transition(State.WAIVED, pruning, reason);
    events.onProofWaived();
  }

  /**
   * Called when an instance has failed or differed after it was given a snapshot of this launch.
   */
  void onOwnSnapshotFaulty(int serviceVersion) {
    failedVersion = Math.max(failedVersion, serviceVersion);
    transition(
        hasFailed(version) ? State.FAILED : state,
        Pruning.STOPPED,
        "a snapshot of this launch is faulty");
  }

  void stopPruning(String reason) {
    transition(state, Pruning.STOPPED, reason);
  }

  void allowPruning(String reason) {
    transition(state, Pruning.ALLOWED, reason);
  }

  /** Call this only for a service that frees its instances, because each proof discards one. */
  void repeatIfOld() {
    if (isSettled() && clock.nanoTime() - passedNs >= REPEAT_INTERVAL_NS) {
      transition(State.DUE, pruning, "no proof has passed for an hour");
    }
  }

  void onSnapshotWritten(long sequence) {
    firstOwn = Math.min(firstOwn, sequence);
  }

  /** Called when the live state has been replaced by a snapshot from the primary. */
  void onInstalled() {
    firstOwn = NEVER;
    onInstanceLost(false);
  }

  Pruning pruning() {
    return pruning;
  }

  /** Returns whether snapshots of a service version need no further trial. */
  boolean isSettledFor(int serviceVersion) {
    return isSettled() && version == serviceVersion;
  }

  private boolean isSettled() {
    return state == State.PROVEN || state == State.WAIVED;
  }

  boolean hasFailed(int serviceVersion) {
    return serviceVersion <= failedVersion;
  }

  /** Returns whether a snapshot was written on the strength of this launch's latest proof. */
  boolean isOwn(long sequence) {
    return sequence >= firstOwn;
  }
}
