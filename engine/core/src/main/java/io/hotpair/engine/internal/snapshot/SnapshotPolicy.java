package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.internal.snapshot.SnapshotProof.State;
import io.hotpair.engine.internal.threads.Backoff;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Decides when a node takes a snapshot, proves a stored snapshot, and prunes (S3, S6). {@link
 * SnapshotManager} carries out the decisions, and reports their outcomes. A decision does not
 * allocate, because a query can fill the heap for a while. Not thread-safe.
 */
final class SnapshotPolicy {
  private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);
  private static final long MAX_RETRY_NS = TimeUnit.MINUTES.toNanos(15);

  /** What to do while no snapshot is in progress. */
  enum Action {
    WAIT,
    /** The proof has failed, and this build gets no further attempt. */
    REFUSE_REQUEST,
    /** The last snapshot already covers the requested records. */
    COMPLETE_REQUEST,
    TAKE_REQUESTED,
    /** The last snapshot or proof has failed. The retry does not wait for a regular digest. */
    RETRY,
    TAKE_DUE,
    TAKE_OPTIONAL
  }

  /** What to do with the stored files. */
  enum Cleanup {
    NONE,
    /** Moves the snapshots of a failed proof out of the way, and prunes nothing. */
    REJECT_SUSPECTS,
    PRUNE
  }

  private final SnapshotProof proof;
  private final OpenProof openProof;
  private final JournalSource source;
  private final SnapshotInterval interval;
  private final NanoClock clock;
  private final Backoff snapshotBackoff = new Backoff(RETRY_NS, MAX_RETRY_NS);
  private final Backoff cleanupBackoff = new Backoff(RETRY_NS, MAX_RETRY_NS);
  private boolean isStoredProofDue = true;
  private boolean isCleanupDue = true;

  SnapshotPolicy(
      SnapshotProof proof,
      OpenProof openProof,
      JournalSource source,
      SnapshotInterval interval,
      NanoClock clock) {
    this.proof = proof;
    this.openProof = openProof;
    this.source = source;
    this.interval = interval;
    this.clock = clock;
  }

  /** {@code current} is the last record that a requested snapshot or a retry must cover. */
  Action nextAction(long current, boolean isRequested) {
    if (isBeforeFailure(current)) {
      return Action.WAIT;
    }
    if (!proof.mayTry(source.rules())) {
      return isRequested ? Action.REFUSE_REQUEST : Action.WAIT;
    }
    if (current <= interval.lastSequence()) {
      return isRequested ? Action.COMPLETE_REQUEST : Action.WAIT;
    }
    if (isRequested) {
      return Action.TAKE_REQUESTED;
    }
    if (snapshotBackoff.hasFailed() || (openProof.hasSuspects() && !proof.state().isPassed())) {
      // A quiet node may never reach another regular digest, and would keep reporting the failure.
      boolean mayRetry = interval.isEnabled() && !snapshotBackoff.isWaiting(clock.nanoTime());
      return mayRetry ? Action.RETRY : Action.WAIT;
    }
    if (interval.isUrgent()) {
      return Action.TAKE_DUE;
    }
    return interval.isReplayLong() ? Action.TAKE_OPTIONAL : Action.WAIT;
  }

  /**
   * Returns whether the node has yet to apply the record at which a proof has failed. A test that
   * ends before that record would pass.
   */
  private boolean isBeforeFailure(long current) {
    long failedGoal = openProof.failureOf(source.rules().service()).goal();
    return current < failedGoal && failedGoal <= source.journal().lastSequence();
  }

  /**
   * Uses up this launch's only chance to prove an earlier launch's snapshot, and returns whether to
   * do so. A quiet node may not take another snapshot for long, and could not prune until then.
   */
  boolean claimStoredProof() {
    if (!isStoredProofDue) {
      return false;
    }
    isStoredProofDue = false;
    // After a failure, only a later snapshot can repeat the test that has failed.
    return proof.state() == State.DUE && !openProof.hasSuspects();
  }

  /** No instance has tested the operations since an inconclusive proof. */
  boolean allowsLastSnapshot() {
    return proof.isPassedFor(source.rules()) && proof.state() != State.INCONCLUSIVE;
  }

  /** Returns the cleanup that is safe. Only a passed proof allows pruning. */
  Cleanup allowedCleanup() {
    if (proof.isPassedFor(source.rules())) {
      return Cleanup.PRUNE;
    }
    return openProof.hasSuspects() ? Cleanup.REJECT_SUSPECTS : Cleanup.NONE;
  }

  /** Returns the {@link #allowedCleanup} if it is time for a cleanup. */
  Cleanup dueCleanup() {
    boolean isDue = isCleanupDue && !cleanupBackoff.isWaiting(clock.nanoTime());
    return isDue ? allowedCleanup() : Cleanup.NONE;
  }

  /** Called when a snapshot or a proof has ended in any way, or a snapshot has been installed. */
  void requestCleanup() {
    isCleanupDue = true;
  }

  void onGoalReached() {
    snapshotBackoff.reset();
  }

  void onNotTaken() {
    snapshotBackoff.onFailure(clock.nanoTime());
    interval.onNotTaken();
  }

  /** Called when a cleanup has left nothing to do. */
  void onCleanupComplete() {
    isCleanupDue = false;
  }

  void onCleanupFailed() {
    cleanupBackoff.onFailure(clock.nanoTime());
  }

  boolean hasCleanupFailed() {
    return cleanupBackoff.hasFailed();
  }

  void onCleanupRecovered() {
    cleanupBackoff.reset();
  }
}
