package io.hotpair.engine.internal.snapshot;

import static io.hotpair.engine.kernel.model.RulesFeature.BUFFERS_ARE_CLEAN;

import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.state.SnapshotException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * The state machine that proves that the service restores its snapshots. The node stores a snapshot
 * or prunes only while the proof {@linkplain #isPassedFor has passed} for the active service
 * version (S3, S6). {@link OpenProof} carries an unfinished or failed proof across restarts.
 *
 * <p>Halfway to a snapshot, the second instance writes a <i>trial snapshot</i> and is discarded. A
 * fresh instance restores the trial, replays the other half, and must reproduce the live digests.
 * Only that instance writes the real snapshot. Records therefore follow the trial even in a quiet
 * cluster, and a faulty snapshot never reaches a restart, a joining replica or a backup.
 *
 * <p>{@link SnapshotPolicy} decides when the work is due, and {@link Snapshotter} does it. Not
 * thread-safe.
 */
public final class SnapshotProof {
  /** A sequence number that no replay reaches. */
  static final long NEVER = Long.MAX_VALUE;

  /** Bounds the instances that repeated proofs leak, and how often they fill the heap. */
  private static final int MAX_ATTEMPTS = 3;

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
    /** The node lacks the memory to begin a proof, and takes snapshots without one. */
    WAIVED,
    /** A snapshot of this launch was not restored, or has led to another state. */
    FAILED;

    /** Lists the transitions. An omitted field can show at any time, so every state can fail. */
    boolean mayBecome(State next) {
      return next == FAILED
          || switch (this) {
            case DUE -> next == PLANNED || next == TESTING || next == WAIVED;
            case PLANNED -> next == DUE || next == TESTING || next == WAIVED;
            case TESTING -> next == DUE || next == PROVEN || next == INCONCLUSIVE;
            case INCONCLUSIVE -> next == DUE || next == PLANNED;
            case PROVEN, WAIVED, FAILED -> next == DUE;
          };
    }

    /** Returns whether the node may store the second instance's state, and prune. */
    public boolean isPassed() {
      return this == PROVEN || this == INCONCLUSIVE || this == WAIVED;
    }
  }

  private final OpenProof open;
  private final SnapshotEvents events;
  private final NanoClock clock;
  private State state = State.DUE;

  /** The newest rules that an instance has reached. The state refers to their service version. */
  private RuleVersions rules = RuleVersions.FIRST;

  private int attempts;
  private boolean isRetryDue;
  private long trialAt;
  private long passedNs;

  /** The record up to which the last conclusive proof of this launch has replayed. */
  private long lastProven;

  /** The first snapshot that this launch has written since it began to test a service version. */
  private long firstOwn = NEVER;

  public SnapshotProof(SnapshotStore store, SnapshotEvents events, NanoClock clock) {
    open = store.openProof;
    this.events = events;
    this.clock = clock;
  }

  /** Makes every transition. An illegal one stops pruning, but never the node. */
  private void become(State next, String why) {
    State previous = state;
    if (next == previous) {
      return;
    }
    boolean isLegal = previous.mayBecome(next);
    state = isLegal ? next : State.FAILED;
    isRetryDue = false;
    try {
      if (!isLegal) {
        events.onNotTaken(
            trialAt, "a bug took the snapshot proof from " + previous + " to " + next);
      }
      events.onProofTransition(previous, state, open.hasSuspects(), why);
    } catch (Error e) {
      OutOfMemory.rethrowOtherError(e);
      // A query can fill the heap for a while. That must neither stop the node nor hide a verdict.
    }
  }

  /**
   * Returns the record after which an instance must write the trial, or {@link #NEVER}.
   *
   * @param halfway finds the place for a trial between the instance's record and the goal.
   */
  long plan(ShadowState instance, long goal, RuleVersions live, LongSupplier halfway) {
    RuleVersions reached = instance.state().rules();
    if (reached.service() > rules.service()) {
      attempts = 0;
      become(State.DUE, "a new service version is active");
    } else if (state == State.FAILED && mayTry(reached)) {
      become(State.DUE, "the node tries again");
    }
    if (!reached.covers(rules)) {
      return NEVER;
    }
    rules = reached;
    // At another record than the one that has failed, a faulty snapshot could pass by chance.
    long failedAt = open.failureOf(live.service()).tested();
    boolean isRepeat = failedAt >= Math.max(1, instance.sequence()) && failedAt < goal;
    boolean isWorthTesting =
        !isAboutToBeClean(live) && (isRepeat || instance.hasAppliedOperation());
    if (isWorthTesting && (state == State.DUE || state == State.INCONCLUSIVE)) {
      trialAt = isRepeat ? failedAt : halfway.getAsLong();
      become(State.PLANNED, "the trial follows record " + trialAt);
    }
    if (state == State.DUE) {
      trialAt = goal; // even an idle cluster stores no snapshot without a trial
    }
    return state == State.DUE || state == State.PLANNED ? trialAt : NEVER;
  }

  /** Returns whether a snapshot may begin. */
  boolean mayTry(RuleVersions inForce) {
    return state != State.FAILED
        || isRetryDue
        || inForce.service() > rules.service()
        || isAboutToBeClean(inForce);
  }

  /** Before rules version 8, a snapshot lacks what is left in the service's buffers (S1). */
  private boolean isAboutToBeClean(RuleVersions next) {
    return !BUFFERS_ARE_CLEAN.isIn(rules) && next.hotpair() > rules.hotpair();
  }

  /** Begins the test. From now on, only a pass lets this node prune, also after a restart. */
  void onTrialWritten() {
    open.keepOpen(rules.service(), open.failureOf(rules.service()));
    open.save();
    if (attempts == 0) {
      firstOwn = NEVER; // this launch's earlier snapshots are of another service version
    }
    attempts++;
    become(State.TESTING, "the trial is written");
  }

  /** Called instead of a trial for which the heap has no room. */
  void waive() {
    if (open.isFor(rules.service())) {
      throw new SnapshotException(
          "an earlier proof has not passed, and the heap has no room for another; check readSnapshot,"
              + " or set -Xmx to at least 4 times the size of the state, plus the heap in use at launch");
    }
    events.onProofWaived();
    become(State.WAIVED, "there is no room for a fresh instance");
  }

  /** Called when an instance has matched the live digest at its goal. */
  void onGoalReached(ShadowState instance) {
    if (state == State.TESTING) {
      if (isWeakerThanFailedTest(instance)) {
        throw new SnapshotException("a proof has failed, and the next one waits for operations");
      }
      passedNs = clock.nanoTime();
      boolean isFinal = instance.hasAppliedOperation() || attempts >= MAX_ATTEMPTS;
      become(isFinal ? State.PROVEN : State.INCONCLUSIVE, "the digests match");
      lastProven = state == State.PROVEN ? instance.sequence() : lastProven;
      events.onProven(instance.sequence());
    }
    if (state.isPassed()) {
      open.onPassed(rules.service());
    }
  }

  /**
   * Returns whether this test has checked less than an earlier test that failed. Its pass would
   * allow pruning, although the service may still have the fault.
   */
  private boolean isWeakerThanFailedTest(ShadowState instance) {
    OpenProof.Failure failed = open.failureOf(rules.service());
    if (trialAt == failed.tested()) {
      // The same trial must be followed at least as far as the failed test went.
      return instance.sequence() < failed.goal();
    }
    // If records followed the failed snapshot, an operation must follow any other trial too.
    boolean hasFailedWithRecords = failed.goal() > failed.tested();
    return hasFailedWithRecords && !instance.hasAppliedOperation();
  }

  /**
   * Fails the proof. The node tries again only if the cause may have passed, because a retry could
   * otherwise succeed by chance.
   */
  void fail(SnapshotFile restored, long goal, boolean lackedMemory) {
    int version = restored.rules().service();
    long tested = restored.sequence();
    // A full heap says nothing against what has passed, and a replay of all history would take
    // long.
    long firstSuspect = lackedMemory ? Math.max(firstOwn, lastProven + 1) : firstOwn;
    open.keepOpen(version, new OpenProof.Failure(tested, goal, Math.min(firstSuspect, tested)));
    become(State.FAILED, "a snapshot of this launch has failed");
    isRetryDue = (lackedMemory || version < rules.service()) && attempts < MAX_ATTEMPTS;
  }

  /**
   * Called when an instance is gone, and nothing speaks against a snapshot of this launch.
   *
   * @param isInDoubt whether the service has thrown or differed, which voids an earlier pass.
   */
  void onInstanceLost(boolean isInDoubt) {
    if (state == State.PLANNED || state == State.TESTING || (isInDoubt && state.isPassed())) {
      become(State.DUE, "the instance was discarded");
    }
  }

  /** Call this only for a service that frees its instances, because each proof discards one. */
  void repeatIfOld() {
    if (state == State.PROVEN && clock.nanoTime() - passedNs >= REPEAT_INTERVAL_NS) {
      attempts = 1;
      become(State.DUE, "no proof has passed for an hour");
    }
  }

  void onSnapshotWritten(long sequence) {
    firstOwn = Math.min(firstOwn, sequence);
  }

  /** Called when the live state has been replaced by a snapshot from the primary. */
  void onInstalled() {
    firstOwn = NEVER;
    lastProven = 0;
    onInstanceLost(false);
  }

  State state() {
    return state;
  }

  public boolean isWaived() {
    return state == State.WAIVED;
  }

  boolean isPassedFor(RuleVersions inForce) {
    return state.isPassed() && rules.service() == inForce.service();
  }

  /** Returns whether a snapshot was written on the strength of this launch's latest proof. */
  boolean isOwn(long sequence) {
    return sequence >= firstOwn;
  }
}
