package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.internal.snapshot.SnapshotPolicy.Cleanup;
import io.hotpair.engine.kernel.state.SnapshotException;
import java.util.function.IntSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Carries out what {@link SnapshotPolicy} decides: takes snapshots, answers the {@link
 * #REQUEST_NAME} file, and deletes the files that have become obsolete. This work never touches the
 * serving state, so failures are reported and retried instead of thrown. Use this class from a
 * single background thread.
 */
public final class SnapshotManager {
  /**
   * Creating a file of this name in the snapshot directory requests a snapshot of all applied
   * records. The file is deleted when the snapshot is complete.
   */
  public static final String REQUEST_NAME = "REQUEST";

  /**
   * The name to which the {@link #REQUEST_NAME} file is renamed if the requested snapshot fails.
   * The renamed file contains the reason.
   */
  public static final String FAILED_REQUEST_NAME = "REQUEST.failed";

  private final Snapshotter snapshotter;
  private final SnapshotProof proof;
  private final JournalSource source;
  private final Retention retention;
  private final SnapshotEvents events;
  private final SnapshotInterval interval;
  private final SnapshotPolicy policy;
  private final RequestFile request;
  private final Pacer leisurely;
  private final Pacer unlimited;

  /** The record at or after which the live state has been asked for a digest, or 0. */
  private long awaitedDigest;

  private String proofFailure = "the snapshot proof has failed";

  /** The purpose of the snapshot in progress, or null. */
  private Purpose running;

  /** Why the last snapshot has failed, until that is reported. Otherwise null. */
  private Throwable unreported;

  private Purpose unreportedPurpose;
  private boolean isFailing;

  private enum Purpose {
    /** The snapshot only speeds up the next start. */
    OPTIONAL,
    DUE,
    REQUESTED,
    /** An earlier launch has stored this snapshot, and the replay must reproduce its digest. */
    PROOF
  }

  /**
   * Creates the snapshot manager.
   *
   * @param factor a supplier of the multiplier for the snapshot intervals. The multiplier depends
   *     on the node's role, and 0 disables scheduled snapshots.
   */
  public SnapshotManager(
      Snapshotter snapshotter,
      Retention retention,
      SnapshotSchedule schedule,
      IntSupplier factor,
      SnapshotEvents events,
      NanoClock clock) {
    this.snapshotter = snapshotter;
    SnapshotStore store = snapshotter.store;
    source = snapshotter.source;
    proof = snapshotter.proof;
    this.retention = retention;
    this.events = events;
    interval = new SnapshotInterval(store, source, schedule, factor, clock);
    policy = new SnapshotPolicy(proof, store.openProof, source, interval, clock);
    leisurely = snapshotter.guarded.leisurely();
    unlimited = snapshotter.guarded.unlimited();
    request =
        new RequestFile(
            store.disk(),
            store.directory().resolve(REQUEST_NAME),
            store.directory().resolve(FAILED_REQUEST_NAME),
            why -> events.onNotTaken(interval.lastSequence(), why));
  }

  /** Performs part of the work that is due. Call this repeatedly until it returns 0. */
  public int work() {
    int count = 0;
    snapshotter.keepAlive();
    reportFailure();
    if (running == null) {
      begin();
    }
    if (running == null && !isAwaitingDigest() && policy.claimStoredProof()) {
      beginProof();
    }
    if (running != null) {
      approach();
      count++;
    }
    Cleanup cleanup = policy.dueCleanup();
    if (cleanup != Cleanup.NONE && cleanUp(cleanup)) {
      policy.onCleanupComplete();
      count++; // Waiting for a joining replica does not count as work.
    }
    return count;
  }

  /** Returns false if the cleanup has failed, or has kept records for a joining replica. */
  private boolean cleanUp(Cleanup cleanup) {
    try {
      boolean isHeldBack = false;
      if (cleanup == Cleanup.PRUNE) {
        isHeldBack = retention.run();
      } else if (cleanup == Cleanup.REJECT_SUSPECTS) {
        retention.rejectSuspects();
      }
      if (policy.hasCleanupFailed()) {
        policy.onCleanupRecovered();
        events.onRetentionRecovered();
      }
      return !isHeldBack;
    } catch (RuntimeException | Error e) {
      OutOfMemory.rethrowOtherError(e);
      policy.onCleanupFailed();
      events.onRetentionFailed(SnapshotException.describe(e));
      return false;
    }
  }

  /** Returns whether a hot standby's next snapshot would be overdue, whatever the node's role. */
  public boolean isOverdue() {
    return interval.isOverdue();
  }

  /** Returns whether the last attempt at a snapshot has failed. */
  public boolean isFailing() {
    return isFailing;
  }

  /** Makes the next {@link #work} look for files to delete, if a proof allows that. */
  public void requestCleanup() {
    policy.requestCleanup();
  }

  private void begin() {
    boolean isRequested = request.isPending();
    // Keep the record while waiting, because a busy node's digest always trails its position.
    long current = isAwaitingDigest() ? awaitedDigest : source.committed();
    awaitedDigest = 0;
    switch (policy.nextAction(current, isRequested)) {
      case WAIT -> {}
      case REFUSE_REQUEST ->
          request.refuse(proofFailure + ". Deploy a build that restores its snapshots");
      case COMPLETE_REQUEST -> request.delete();
      case TAKE_REQUESTED -> beginAtOrAfter(current, Purpose.REQUESTED);
      case RETRY -> beginAtOrAfter(current, Purpose.DUE);
      case TAKE_DUE -> beginAt(interval.target(), Purpose.DUE);
      case TAKE_OPTIONAL -> beginAt(interval.target(), Purpose.OPTIONAL);
    }
  }

  private void beginAtOrAfter(long sequence, Purpose purpose) {
    long digested = source.requestDigest(sequence);
    if (digested >= sequence) {
      beginAt(digested, purpose);
    } else {
      awaitedDigest = sequence;
    }
  }

  private void beginAt(long sequence, Purpose purpose) {
    interval.restartAt(sequence);
    running = purpose;
    snapshotter.aimAt(sequence, source.digest(sequence));
  }

  /** Returns whether a snapshot will begin as soon as the live state has computed a digest. */
  public boolean isAwaitingDigest() {
    return awaitedDigest > 0;
  }

  private void beginProof() {
    try {
      SnapshotFile stored = retention.snapshotToProve();
      if (stored != null) {
        snapshotter.aimAt(stored.sequence(), Snapshotter.asLive(stored.header().digest()));
        running = Purpose.PROOF;
      }
    } catch (RuntimeException | Error e) {
      OutOfMemory.rethrowOtherError(e);
      // The next snapshot has its own proof, and reports a lasting cause.
    }
  }

  private void approach() {
    Purpose now = running;
    try {
      retention.makeRoom();
      if (now != Purpose.REQUESTED) { // an operator may know better than the estimate
        snapshotter.requireRoom();
      }
      if (snapshotter.follow(paceOf(now), now == Purpose.PROOF ? null : events::onTaken)) {
        finish(now);
      }
    } catch (Throwable e) { // the service's code runs here, and can throw anything
      if (!Thread.currentThread().isInterrupted()) { // An interrupt means shutdown.
        unreported = e;
        unreportedPurpose = now;
        reportFailure();
      }
    }
  }

  /** The report may run out of memory too. The next cycle then repeats it. */
  private void reportFailure() {
    if (unreported != null) {
      onNotTaken(unreportedPurpose, unreported);
      unreported = null;
    }
  }

  private void finish(Purpose reached) {
    isFailing = false;
    policy.onGoalReached();
    running = null;
    policy.requestCleanup();
    if (reached == Purpose.REQUESTED || request.isStuck()) {
      request.delete();
    }
  }

  private void onNotTaken(Purpose failed, Throwable cause) {
    running = null;
    policy.requestCleanup();
    events.onThrown(cause);
    String why = SnapshotException.describe(cause);
    if (cause instanceof ProofFailedException failure) {
      proofFailure = why;
      cleanUp(policy.allowedCleanup()); // the notice may lead to a restart at once
      events.onProofFailed(snapshotter.goal, failure, source.journal().firstSequence() > 1);
    } else if (cause instanceof SnapshotDivergenceException divergence) {
      events.onDivergence(divergence);
    } else if (failed == Purpose.PROOF) {
      events.onProofPostponed(why); // this build may no longer read an older snapshot's format
      return;
    } else {
      events.onNotTaken(snapshotter.goal, why);
    }
    isFailing = true;
    policy.onNotTaken();
    if (failed == Purpose.REQUESTED) {
      request.refuse(why);
    }
  }

  /**
   * Returns whether a node that shuts down may store its live state, from which it would start
   * next. Call this after the background thread has ended.
   */
  public boolean allowsLastSnapshot() {
    return policy.allowsLastSnapshot();
  }

  /**
   * A replay that kept to its share could fall behind for good, so that a restart takes ever longer
   * and the disk fills (L3).
   */
  private Pacer paceOf(Purpose now) {
    if (interval.isFallingBehind()) {
      return unlimited;
    }
    return now != Purpose.OPTIONAL || interval.isUrgent() ? snapshotter.guarded : leisurely;
  }

  /**
   * Called after a snapshot from the primary has been installed. The next local snapshot is built
   * from the installed one.
   */
  public void onInstalled(long sequence) {
    interval.onInstalled(sequence);
    running = null;
    policy.requestCleanup();
    snapshotter.forget();
    proof.onInstalled();
  }
}
