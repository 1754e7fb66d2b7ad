package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.internal.snapshot.SnapshotProof.State;
import io.hotpair.engine.internal.threads.Backoff;
import io.hotpair.engine.kernel.state.SnapshotException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Takes snapshots when they are due or when a {@link #REQUEST_NAME} file requests one, and then
 * deletes the files that have become obsolete. This work never touches the serving state, so
 * failures are reported and retried instead of thrown. Use this class from a single background
 * thread.
 */
public final class SnapshotManager {
  private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);
  private static final long MAX_RETRY_NS = TimeUnit.MINUTES.toNanos(15);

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

  /** A snapshot is overdue once the journal has grown by this many intervals since its start. */
  private static final int OVERDUE_INTERVALS = 2;

  private final SnapshotStore store;
  private final Snapshotter snapshotter;
  private final SnapshotProof proof;
  private final JournalSource source;
  private final Retention retention;
  private final SnapshotSchedule schedule;
  private final IntSupplier factor;
  private final SnapshotEvents events;
  private final NanoClock clock;
  private final RequestFile request;
  private final Pacer leisurely;
  private final Pacer unlimited;
  private final Backoff snapshotBackoff = new Backoff(RETRY_NS, MAX_RETRY_NS);
  private final Backoff retentionBackoff = new Backoff(RETRY_NS, MAX_RETRY_NS);
  private long lastSequence;
  private long lastBytes;
  private long lastNs;
  private boolean isRetentionDue = true;

  /** The record at or after which the live state has been asked for a digest, or 0. */
  private long awaitedDigest;

  private String proofFailure = "the snapshot proof has failed";
  private boolean isStoredProofDue = true;

  /** The purpose of the snapshot in progress, or null. */
  private Purpose running;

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
    store = snapshotter.store;
    source = snapshotter.source;
    proof = snapshotter.proof;
    this.retention = retention;
    this.schedule = schedule;
    this.factor = factor;
    this.events = events;
    this.clock = clock;
    leisurely = snapshotter.guarded.leisurely();
    unlimited = snapshotter.guarded.unlimited();
    request =
        new RequestFile(
            store.disk(),
            store.directory().resolve(REQUEST_NAME),
            store.directory().resolve(FAILED_REQUEST_NAME),
            why -> events.onNotTaken(lastSequence, why));
    lastSequence = store.newest().sequence();
    lastBytes = source.journal().appendedBytes();
    lastNs = clock.nanoTime();
  }

  /** Performs part of the work that is due. Call this repeatedly until it returns 0. */
  public int work() {
    int count = 0;
    snapshotter.keepAlive();
    if (running == null) {
      begin();
    }
    if (running == null && !isAwaitingDigest() && isStoredProofDue) {
      isStoredProofDue = false;
      beginProof();
    }
    if (running != null) {
      approach();
      count++;
    }
    boolean mayPrune = proof.isPassedFor(source.rules());
    if (isRetentionDue
        && (mayPrune || store.openProof.hasSuspects())
        && !retentionBackoff.isWaiting(clock.nanoTime())) {
      isRetentionDue = runRetention(mayPrune);
      count += isRetentionDue ? 0 : 1; // Waiting for a joining replica does not count as work.
    }
    return count;
  }

  private boolean runRetention(boolean mayPrune) {
    try {
      if (store.openProof.hasSuspects() && !mayPrune) {
        retention.rejectSuspects();
      }
      boolean isHeldBack = mayPrune && retention.run();
      if (retentionBackoff.hasFailed()) {
        retentionBackoff.reset();
        events.onRetentionRecovered();
      }
      return isHeldBack;
    } catch (RuntimeException | OutOfMemoryError e) {
      retentionBackoff.onFailure(clock.nanoTime());
      events.onRetentionFailed(SnapshotException.describe(e));
      return true;
    }
  }

  /**
   * Returns whether one of the configured snapshot intervals has passed. A snapshot that would
   * merely speed up the next start is not urgent. If the background replay falls behind under load,
   * the snapshot eventually becomes urgent, which keeps the journal bounded.
   */
  private boolean isUrgent() {
    return havePassed(factor.getAsInt());
  }

  /** Returns whether a hot standby's next snapshot would be overdue, whatever the node's role. */
  public boolean isOverdue() {
    return havePassed(OVERDUE_INTERVALS);
  }

  private boolean havePassed(int intervals) {
    long bytes = source.journal().appendedBytes() - lastBytes;
    long elapsedNs = clock.nanoTime() - lastNs;
    return schedule.isDue(target() - lastSequence, bytes, elapsedNs, intervals);
  }

  /**
   * Returns the sequence at which to take a scheduled snapshot. That is the last committed record
   * at which the live node computed a digest. If no digest has been computed yet, returns the last
   * committed sequence.
   */
  private long target() {
    long committed = source.committed();
    long digestInterval = schedule.digestInterval();
    return committed < digestInterval ? committed : committed / digestInterval * digestInterval;
  }

  private void begin() {
    boolean isRequested = request.isPending();
    // Keep the record while waiting, because a busy node's digest always trails its position.
    long current = isAwaitingDigest() ? awaitedDigest : source.committed();
    awaitedDigest = 0;
    long failedGoal = store.openProof.failureOf(source.rules().service()).goal();
    if (current < failedGoal && failedGoal <= source.journal().lastSequence()) {
      return; // a test that ends before the failure would pass
    }
    boolean isFailureOpen = store.openProof.hasSuspects() && !proof.state().isPassed();
    if (!proof.mayTry(source.rules())) {
      if (isRequested) {
        request.refuse(proofFailure + ". Deploy a build that restores its snapshots");
      }
    } else if (current <= lastSequence) {
      if (isRequested) {
        request.delete();
      }
    } else if (isRequested) {
      beginAtOrAfter(current, Purpose.REQUESTED);
    } else if (snapshotBackoff.hasFailed() || isFailureOpen) {
      // A quiet node may never reach another regular digest, and would keep reporting the failure.
      if (factor.getAsInt() > 0 && !snapshotBackoff.isWaiting(clock.nanoTime())) {
        beginAtOrAfter(current, Purpose.DUE);
      }
    } else if (isUrgent()) {
      beginAt(target(), Purpose.DUE);
    } else if (factor.getAsInt() > 0
        && schedule.isReplayLong(target() - lastSequence, store.newest())) {
      beginAt(target(), Purpose.OPTIONAL);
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
    lastBytes = source.journal().appendedBytes();
    lastNs = clock.nanoTime();
    lastSequence = sequence;
    running = purpose;
    snapshotter.aimAt(sequence, source.digest(sequence));
  }

  /** Returns whether a snapshot will begin as soon as the live state has computed a digest. */
  public boolean isAwaitingDigest() {
    return awaitedDigest > 0;
  }

  /** Proves an earlier launch's snapshots, because a quiet node may not take another for long. */
  private void beginProof() {
    try {
      // After a failure, only a later snapshot can repeat the test that has failed.
      boolean isDue = proof.state() == State.DUE && !store.openProof.hasSuspects();
      SnapshotFile stored = isDue ? retention.snapshotToProve() : null;
      if (stored != null) {
        snapshotter.aimAt(stored.sequence(), Snapshotter.asLive(stored.header().digest()));
        running = Purpose.PROOF;
      }
    } catch (RuntimeException | OutOfMemoryError e) {
      // The next snapshot has its own proof, and reports a lasting cause.
    }
  }

  private void approach() {
    Purpose now = running;
    try {
      if (now != Purpose.REQUESTED) { // an operator may know better than the estimate
        snapshotter.requireRoom();
      }
      if (snapshotter.follow(paceOf(now), now == Purpose.PROOF ? null : events::onTaken)) {
        finish(now);
      }
    } catch (Throwable e) { // the service's code runs here, and can throw anything
      if (!Thread.currentThread().isInterrupted()) { // An interrupt means shutdown.
        onNotTaken(now, e);
      }
    }
  }

  private void finish(Purpose reached) {
    snapshotBackoff.reset();
    running = null;
    isRetentionDue = true;
    if (reached == Purpose.REQUESTED || request.isStuck()) {
      request.delete();
    }
  }

  private void onNotTaken(Purpose failed, Throwable cause) {
    running = null;
    isRetentionDue = true;
    events.onThrown(cause);
    String why = SnapshotException.describe(cause);
    if (cause instanceof ProofFailedException failure) {
      proofFailure = why;
      runRetention(false); // the notice may lead to a restart at once
      events.onProofFailed(snapshotter.goal, failure, source.journal().firstSequence() > 1);
    } else if (cause instanceof SnapshotDivergenceException divergence) {
      events.onDivergence(divergence);
    } else if (failed == Purpose.PROOF) {
      events.onProofPostponed(why); // this build may no longer read an older snapshot's format
      return;
    } else {
      events.onNotTaken(snapshotter.goal, why);
    }
    snapshotBackoff.onFailure(clock.nanoTime());
    lastSequence = store.newest().sequence();
    if (failed == Purpose.REQUESTED) {
      request.refuse(why);
    }
  }

  /**
   * Returns whether a node that shuts down may store its live state, from which it would start
   * next. No instance has tested the operations since an inconclusive proof. Call this after the
   * background thread has ended.
   */
  public boolean allowsLastSnapshot() {
    return proof.isPassedFor(source.rules()) && proof.state() != State.INCONCLUSIVE;
  }

  /**
   * A replay that kept to its share could fall behind for good, so that a restart takes ever longer
   * and the disk fills (L3).
   */
  private Pacer paceOf(Purpose now) {
    long bytes = source.journal().appendedBytes() - lastBytes;
    long records = target() - lastSequence;
    int intervals = OVERDUE_INTERVALS * factor.getAsInt();
    if (schedule.isDue(records, bytes, 0, intervals)
        || (intervals > 0 && schedule.isReplayOverdue(records, store.newest()))) {
      return unlimited;
    }
    return now != Purpose.OPTIONAL || isUrgent() ? snapshotter.guarded : leisurely;
  }

  /**
   * Called after a snapshot from the primary has been installed. The next local snapshot is built
   * from the installed one.
   */
  public void onInstalled(long sequence) {
    lastSequence = Math.max(lastSequence, sequence);
    running = null;
    isRetentionDue = true;
    snapshotter.forget();
    proof.onInstalled();
  }
}
