package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.internal.check.ByteCounts;
import io.hotpair.engine.internal.host.OutOfMemory;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.state.CorruptSnapshotException;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.service.ReplicatedService;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Takes snapshots in the background. Replays the node's own journal into a second service instance,
 * compares its digests with the live digests, and writes the resulting state. The live state is
 * never touched, and each snapshot also checks that the service is deterministic. The first
 * snapshot includes the {@link SnapshotProof}. Use this class from a single background thread.
 */
public final class Snapshotter {
  final SnapshotStore store;
  final JournalSource source;
  final SnapshotProof proof;

  /** The pacer for all work on the second instance. It also checks the heap. */
  final Pacer guarded;

  private final Subject subject;
  private final Pacer pacer;
  private final HeapGuard heap;
  private final SnapshotInstance instance;

  /**
   * The snapshot of this launch from which the instance started, or null. Another build may have
   * written any other snapshot, and the live state came from it too.
   */
  private SnapshotFile origin;

  /** The record at which the current snapshot ends, and the digest that is expected there. */
  long goal;

  private long goalDigest;

  private volatile CorruptSnapshotException corruption;
  private long replayed;
  private long replayNs;

  /**
   * Describes a completed snapshot.
   *
   * @param sequence the sequence number of its last record
   * @param epoch the epoch of its last record
   * @param bytes the file's length
   * @param replayed the number of records applied since the previous snapshot
   * @param replayNs the time spent replaying, including pauses
   * @param writeNs the time spent writing, including pauses
   */
  public record Taken(
      long sequence, long epoch, long bytes, long replayed, long replayNs, long writeNs) {}

  /**
   * The state machine of which snapshots are taken.
   *
   * @param services a supplier of new, empty instances of the service
   * @param comparesBytes whether to compare the snapshots of a service without a digest (S12)
   */
  public record Subject(
      Supplier<ReplicatedService> services,
      String cluster,
      int sessionWindow,
      boolean comparesBytes) {}

  /** {@code heap} must have been created before the serving instance had any state. */
  public Snapshotter(
      SnapshotStore store,
      JournalSource source,
      Subject subject,
      Pacer pacer,
      HeapGuard heap,
      SnapshotProof proof) {
    this.store = store;
    this.source = source;
    this.subject = subject;
    this.pacer = pacer;
    this.heap = heap;
    this.proof = proof;
    instance = new SnapshotInstance(heap);
    guarded = pacer.checking(heap::check);
  }

  /** Throws a {@link SnapshotException} if the file or the second instance is unlikely to fit. */
  void requireRoom() {
    store.requireSpace(store.newest().length());
    if (!instance.exists()) {
      heap.requireRoom(store.newest().length());
    }
  }

  /**
   * Sets the committed record towards which the second instance advances.
   *
   * @param liveDigest the live digest after that record, or {@link JournalSource#NO_DIGEST}
   */
  void aimAt(long sequence, long liveDigest) {
    goal = sequence;
    goalDigest = liveDigest;
    if (instance.freesItself()) {
      proof.repeatIfOld();
    }
  }

  /**
   * Advances the second instance by one step, and returns whether it has reached its goal.
   *
   * @param pace {@link #guarded}, or a pacer that is derived from it
   * @param onTaken receives the snapshot at the goal, or is null if none must be written
   * @throws ProofFailedException if an instance that started from this launch's snapshot fails or
   *     differs
   * @throws SnapshotDivergenceException if any other instance differs
   * @throws SnapshotException if the snapshot cannot be taken; the next call starts over
   */
  boolean follow(Pacer pace, Consumer<Taken> onTaken) {
    try {
      advance(pace);
      if (position() < goal) {
        return false;
      }
      check(instance.get(), goalDigest);
      proof.onGoalReached(instance.get());
      if (onTaken != null) {
        onTaken.accept(write(instance.get(), pace.isUnlimited() ? pace : guarded));
      }
      return true;
    } catch (Throwable e) {
      onFailure(e);
      throw e;
    } finally {
      instance.release();
    }
  }

  /** No local variable refers to the instance here, because a proof replaces the instance. */
  private void advance(Pacer pace) {
    long startNs = System.nanoTime();
    ensureInstance();
    long from = position();
    long to = from + store.capacities.get(Capacity.SNAPSHOT_STEP_RECORDS).cap(goal - from);
    LongSupplier halfway = () -> TrialPoint.between(position(), goal, source.journal(), pace);
    while (true) {
      long trialAt = proof.plan(instance.get(), goal, source.rules(), halfway);
      if (position() == trialAt) {
        runTrial(pace);
      } else if (position() < to) {
        replay(Math.min(to, trialAt), pace);
      } else {
        break;
      }
    }
    replayed += to - from;
    replayNs += System.nanoTime() - startNs;
  }

  private long position() {
    return instance.get().sequence();
  }

  private void replay(long to, Pacer pace) {
    ShadowState shadow = instance.get();
    shadow.replay(
        source.journal(),
        to,
        pace,
        at -> check(shadow, at == goal ? goalDigest : source.digest(at)));
  }

  /** Writes the trial snapshot, and replaces the instance with one that has restored the trial. */
  private void runTrial(Pacer pace) {
    // A gauge or a thread may keep the old instance's state in memory. Both nodes would then run
    // out of it, and only a full garbage collection could tell beforehand.
    if (!instance.freesItself() && !heap.hasRoomForThird(store.newest().length())) {
      proof.waive();
      return;
    }
    SnapshotHeader header = instance.get().header(subject.cluster());
    Path draft = store.writeDraft(header, instance.get().state(), pace);
    try {
      SnapshotFile trial = store.verify(draft, pace);
      boolean isCompared = subject.comparesBytes() && instance.get().state().lacksDigest();
      ByteCounts written = isCompared ? countBytes(pace) : null;
      // A young cluster has no live digest yet, so this instance stands in for the live state.
      if (goalDigest == JournalSource.NO_DIGEST) {
        while (position() < goal) {
          replay(goal, pace);
        }
        goalDigest = asLive(instance.get().state().digest());
      }
      proof.onTrialWritten();
      origin = trial;
      instance.discard();
      createInstance();
      instance.get().restore(trial, pace);
      if (written != null && !written.isSameAs(countBytes(pace))) {
        throw new RejectedSnapshotException(
            draft,
            "is not what an instance writes after reading it, so readSnapshot loses or changes state. If the difference is harmless, add digest(), or set hotpair.snapshot.compare = false",
            null);
      }
    } finally {
      store.deleteQuietly(draft);
    }
  }

  private ByteCounts countBytes(Pacer pace) {
    return ByteCounts.of(instance.get().state()::writeServiceSnapshot, pace::onWork);
  }

  /**
   * Compares a used instance that has just read a snapshot with a new one (S12).
   *
   * @throws SnapshotException if they differ, or the heap has no room for the new one
   */
  public void requireSameAsNew(ReplicatedState used, StateSnapshot snapshot) {
    forget();
    proof.onInstanceLost(false);
    heap.requireRoom(store.newest().length());
    try {
      createInstance();
      snapshot.restore(instance.get().state());
      Pacer pace = guarded.unlimited();
      if (!countBytes(pace).isSameAs(ByteCounts.of(used::writeServiceSnapshot, pace::onWork))) {
        throw new SnapshotException(
            "the instance has kept part of its earlier state. Clear all state at the start of readSnapshot");
      }
    } finally {
      forget();
    }
  }

  private Taken write(ShadowState shadow, Pacer pace) {
    if (!proof.isPassedFor(shadow.state().rules())) {
      throw new SnapshotException("no proof has passed for the service version of record " + goal);
    }
    long startNs = System.nanoTime();
    source.forceUpTo(shadow.sequence());
    SnapshotHeader header = shadow.header(subject.cluster());
    long bytes = store.write(header, shadow.state(), pace);
    proof.onSnapshotWritten(shadow.sequence());
    long writeNs = System.nanoTime() - startNs;
    Taken taken = new Taken(shadow.sequence(), header.epoch(), bytes, replayed, replayNs, writeNs);
    replayed = 0;
    replayNs = 0;
    return taken;
  }

  private void ensureInstance() {
    if (instance.get() == null && proof.state() == SnapshotProof.State.TESTING) {
      throw heap.exhausted(); // nothing else ends an instance unnoticed
    }
    if (instance.get() == null || position() > goal) {
      proof.onInstanceLost(false);
      origin = null;
      if (instance.exists()) {
        instance.discard();
      }
      createInstance();
      SnapshotFile base = newestBeforeGoal();
      if (base != null) {
        origin = proof.isOwn(base.sequence()) ? base : null;
        instance.get().restore(base, guarded);
      }
    }
    if (position() + 1 < source.journal().firstSequence()) {
      throw new SnapshotException(
          "the journal begins with record "
              + source.journal().firstSequence()
              + ", and "
              + store.directory()
              + " has no intact snapshot that covers the earlier records");
    }
  }

  private void createInstance() {
    heap.onCreating();
    heap.check();
    instance.set(
        new ShadowState(subject.services().get(), subject.sessionWindow(), store.capacities));
    if (subject.services() instanceof CheckedServiceFactory factory) {
      factory.sharedState().check(instance.get().service());
    }
    heap.check();
  }

  /** Returns the newest intact snapshot from which a replay can reach the goal, or null. */
  private SnapshotFile newestBeforeGoal() {
    CorruptSnapshotException corrupt = null;
    List<SnapshotStore.Entry> entries = store.list();
    for (SnapshotStore.Entry entry : entries) {
      if (entry.sequence() < goal && entry.sequence() + 1 >= source.journal().firstSequence()) {
        try {
          SnapshotFile file = store.verify(entry.path(), pacer);
          corruption = null;
          return file;
        } catch (CorruptSnapshotException e) {
          corrupt = e; // Try an older snapshot.
        } catch (SnapshotException e) {
          // The failure may be temporary. Try an older snapshot.
        }
      }
    }
    boolean isNeeded = source.journal().firstSequence() > 1 || store.baseline().sequence() > 0;
    boolean isGoalStored = entries.stream().anyMatch(entry -> entry.sequence() == goal);
    corruption = isNeeded && !isGoalStored ? corrupt : null;
    return null;
  }

  /**
   * Returns the error for a corrupt snapshot that would prevent the node from restarting, or null
   * if none was found. Thread-safe.
   */
  public CorruptSnapshotException corruption() {
    return corruption;
  }

  private static void check(ShadowState shadow, long liveDigest) {
    if (liveDigest != JournalSource.NO_DIGEST) {
      long digest = shadow.state().digest();
      if (asLive(digest) != liveDigest) {
        throw new SnapshotDivergenceException(shadow.sequence(), liveDigest, digest);
      }
    }
  }

  /** The live node stores 1 for a digest that equals NO_DIGEST, as an empty state's digest may. */
  static long asLive(long digest) {
    return digest == JournalSource.NO_DIGEST ? 1 : digest;
  }

  /**
   * Discards the instance after a failure.
   *
   * @throws ProofFailedException if the failure speaks against the instance's snapshot
   */
  private void onFailure(Throwable cause) {
    heap.onFailure(cause);
    boolean lackedMemory = heap.wasExhausted();
    // A shutdown or a disk error says nothing about the service.
    boolean isOfService =
        !lackedMemory
            && !Thread.currentThread().isInterrupted()
            && instance.get() != null
            && instance.get().isFailureOfService(cause);
    try {
      forget(); // Free the memory before anything is logged.
    } catch (Error e) {
      OutOfMemory.rethrowOtherError(e);
      // Only measuring the heap has failed. The proof must still get its verdict.
    }
    // A restore that misreads a length looks like a lack of memory (S6).
    if (origin != null
        && (isOfService || (lackedMemory && proof.state() == SnapshotProof.State.TESTING))) {
      proof.fail(origin, goal, lackedMemory);
      throw new ProofFailedException(origin.sequence(), lackedMemory, cause);
    }
    proof.onInstanceLost(isOfService);
  }

  /** See {@link SnapshotInstance#keepAlive}. */
  void keepAlive() {
    instance.keepAlive();
  }

  /**
   * Discards the second service instance. The next snapshot is built from the newest snapshot on
   * disk.
   */
  public void forget() {
    instance.discard();
    replayed = 0;
    replayNs = 0;
  }
}
