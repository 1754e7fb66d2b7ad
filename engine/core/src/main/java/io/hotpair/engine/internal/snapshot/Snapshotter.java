package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.CorruptSnapshotException;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.service.ReplicatedService;
import java.lang.ref.SoftReference;
import java.util.function.Supplier;

/**
 * Takes snapshots in the background. Replays the node's own journal into a second service instance,
 * compares its digests with the live digests, and writes the resulting state. The live state is
 * never touched, and each snapshot also checks that the service is deterministic. Use this class
 * from a single background thread.
 */
public final class Snapshotter {
  final SnapshotStore store;
  final JournalSource source;
  private final Subject subject;
  private final Pacer pacer;
  private final Pacer guarded;
  private final Pacer leisurely;
  private final Pacer unlimited;
  private final HeapGuard heap;

  /**
   * The second service instance, or null. Between calls, the JVM may collect the instance to avoid
   * running out of memory. The instance is then rebuilt from the newest snapshot.
   */
  private SoftReference<ShadowState> retained;

  private volatile CorruptSnapshotException corruption;
  private long replayed;
  private long replayNs;

  /** How much of a core the replay for a snapshot may use. */
  public enum Urgency {
    /** A part of the pacer's share. */
    OPTIONAL,
    /** The pacer's share. */
    DUE,
    /** As much as it can get, because the journal grows faster than that share can follow. */
    OVERDUE
  }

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
   */
  public record Subject(Supplier<ReplicatedService> services, String cluster, int sessionWindow) {}

  /**
   * Creates a snapshotter. Nothing is read until the first snapshot.
   *
   * @param heap a guard that was created before the serving instance had any state
   */
  public Snapshotter(
      SnapshotStore store, JournalSource source, Subject subject, Pacer pacer, HeapGuard heap) {
    this.store = store;
    this.source = source;
    this.subject = subject;
    this.pacer = pacer;
    this.heap = heap;
    guarded = pacer.checking(heap::check);
    leisurely = guarded.leisurely();
    unlimited = guarded.unlimited();
  }

  /**
   * Checks that the snapshot is likely to fit on disk, and that the second instance is likely to
   * fit in the heap.
   *
   * @throws SnapshotException if either is unlikely to fit
   */
  void requireRoom() {
    store.requireSpace(store.newest().length());
    if (retained == null || retained.refersTo(null)) {
      heap.requireRoom(store.newest().length());
    }
  }

  /**
   * Advances the second service instance towards {@code sequence}, by at most {@code most} records.
   *
   * @return the sequence number reached
   * @throws SnapshotDivergenceException if the second instance's state differs from the live state
   * @throws SnapshotException if the journal ends too early; the next call starts over
   * @throws io.hotpair.journal.JournalException if the journal cannot be read
   */
  public long follow(long sequence, long most, Urgency urgency) {
    Pacer pace =
        switch (urgency) {
          case OPTIONAL -> leisurely;
          case DUE -> guarded;
          case OVERDUE -> unlimited;
        };
    try {
      return advance(sequence, most, pace).sequence();
    } catch (Throwable e) {
      onFailure(e);
      throw e;
    }
  }

  private ShadowState advance(long sequence, long most, Pacer pace) {
    long startNs = System.nanoTime();
    ShadowState shadow = shadowBefore(sequence);
    long from = shadow.sequence();
    long to = from + Math.min(sequence - from, most);
    shadow.replay(source.journal(), to, pace, at -> check(shadow, source.digest(at)));
    replayed += to - from;
    replayNs += System.nanoTime() - startNs;
    return shadow;
  }

  /**
   * Takes a snapshot at the given record, which must be committed.
   *
   * @throws SnapshotDivergenceException if the second instance's state differs from the live state
   * @throws SnapshotException if the snapshot cannot be taken; the next call starts over
   * @throws io.hotpair.journal.JournalException if the journal cannot be read
   */
  public Taken take(long sequence) {
    return take(sequence, source.digest(sequence));
  }

  /**
   * Takes a snapshot using a live digest that the caller saved earlier, because the node may have
   * discarded that digest by now.
   *
   * @param liveDigest the live digest after the record, or {@link JournalSource#NO_DIGEST}
   */
  Taken take(long sequence, long liveDigest) {
    try {
      return write(advance(sequence, Long.MAX_VALUE, guarded), liveDigest);
    } catch (Throwable e) {
      onFailure(e);
      throw e;
    }
  }

  private Taken write(ShadowState shadow, long liveDigest) {
    check(shadow, liveDigest);
    long startNs = System.nanoTime();
    source.forceUpTo(shadow.sequence());
    SnapshotHeader header = shadow.header(subject.cluster());
    long bytes = store.write(header, shadow.state(), guarded);
    long writeNs = System.nanoTime() - startNs;
    Taken taken = new Taken(shadow.sequence(), header.epoch(), bytes, replayed, replayNs, writeNs);
    replayed = 0;
    replayNs = 0;
    return taken;
  }

  private ShadowState shadowBefore(long sequence) {
    ShadowState shadow = retained == null ? null : retained.get();
    if (shadow == null || shadow.sequence() > sequence) {
      heap.onCreating();
      heap.check();
      ReplicatedService service = subject.services().get();
      shadow = new ShadowState(service, subject.sessionWindow());
      if (subject.services() instanceof CheckedServiceFactory factory) {
        factory.sharedState().check(service);
      }
      retained = new SoftReference<>(shadow);
      heap.check();
      SnapshotFile base = newestUpTo(sequence);
      if (base != null) {
        shadow.restore(base, guarded);
      }
    }
    if (shadow.sequence() + 1 < source.journal().firstSequence()) {
      throw new SnapshotException(
          "the journal begins with record "
              + source.journal().firstSequence()
              + ", and "
              + store.directory()
              + " has no intact snapshot that covers the earlier records");
    }
    return shadow;
  }

  /** Returns the newest intact snapshot from which a replay can reach {@code sequence}, or null. */
  private SnapshotFile newestUpTo(long sequence) {
    CorruptSnapshotException corrupt = null;
    for (SnapshotStore.Entry entry : store.list()) {
      if (entry.sequence() <= sequence
          && entry.sequence() + 1 >= source.journal().firstSequence()) {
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
    corruption = isNeeded ? corrupt : null;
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
      // The live node stores 1 for a digest that equals NO_DIGEST, as an empty state's digest may.
      if (digest != liveDigest && !(digest == JournalSource.NO_DIGEST && liveDigest == 1)) {
        throw new SnapshotDivergenceException(shadow.sequence(), liveDigest, digest);
      }
    }
  }

  private void onFailure(Throwable cause) {
    heap.onFailure(cause);
    forget();
  }

  /**
   * Accesses the soft reference to the second service instance, so that the JVM does not collect
   * the instance while memory is sufficient.
   */
  @SuppressWarnings("ReturnValueIgnored")
  void keepAlive() {
    if (retained != null) {
      retained.get();
    }
  }

  /**
   * Discards the second service instance. The next snapshot is built from the newest snapshot on
   * disk.
   */
  public void forget() {
    if (retained != null) {
      retained.clear();
      retained = null;
    }
    heap.onDropped();
    replayed = 0;
    replayNs = 0;
  }
}
