package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.service.ReplicatedService;
import java.lang.ref.SoftReference;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;

/**
 * Takes snapshots beside the live node: it replays the node's own journal into a second instance of
 * the service, holds its digests against the live ones, and writes what it has come to. So the live
 * state is never touched, and each snapshot is a check of the service's determinism. One thread,
 * which may be slow.
 */
public final class Snapshotter {
  final SnapshotStore store;
  final JournalSource source;
  private final Supplier<ReplicatedService> services;
  private final String cluster;
  private final int sessionWindow;
  private final Pacer pacer;
  private final Pacer guarded;
  private final Pacer leisurely;
  private final NanoClock clock;
  private final HeapGuard heap;

  /**
   * The second instance, or null. Between calls the JVM may collect it rather than run out of
   * memory; it is then rebuilt from the newest snapshot.
   */
  private SoftReference<ShadowState> retained;

  private volatile CorruptSnapshotException corruption;
  private long replayed;
  private long replayNs;

  /**
   * A snapshot that was taken.
   *
   * @param sequence of the last record that is in it.
   * @param epoch of that record.
   * @param bytes length of the file.
   * @param replayed how many records were applied since the one before.
   * @param replayNs how long that took, with pauses.
   * @param writeNs how long writing took, with pauses.
   */
  public record Taken(
      long sequence, long epoch, long bytes, long replayed, long replayNs, long writeNs) {}

  /**
   * Nothing is read before the first snapshot. The supplier gives a new, empty instance of the
   * service.
   */
  public Snapshotter(
      SnapshotStore store,
      JournalSource source,
      Supplier<ReplicatedService> services,
      String cluster,
      int sessionWindow,
      Pacer pacer,
      NanoClock clock) {
    this(store, source, services, cluster, sessionWindow, pacer, new HeapGuard(0), clock);
  }

  /** The same, with a guard that was created before the serving instance had any state. */
  public Snapshotter(
      SnapshotStore store,
      JournalSource source,
      Supplier<ReplicatedService> services,
      String cluster,
      int sessionWindow,
      Pacer pacer,
      HeapGuard heap,
      NanoClock clock) {
    this.store = store;
    this.source = source;
    this.services = services;
    this.cluster = cluster;
    this.sessionWindow = sessionWindow;
    this.pacer = pacer;
    this.heap = heap;
    guarded = pacer.checking(heap::check);
    leisurely = guarded.leisurely();
    this.clock = clock;
  }

  /**
   * Checks that the snapshot can be expected to fit on the disk, and the second instance in the
   * heap.
   *
   * @throws SnapshotException if one of them cannot.
   */
  void requireRoom() {
    store.requireSpace(store.newest().length());
    if (retained == null || retained.refersTo(null)) {
      heap.requireRoom(store.newest().length());
    }
  }

  /**
   * Brings the second instance on towards a record; with its whole share of a core if that is
   * pressing.
   *
   * @throws SnapshotDivergenceException if it has come to another state than the live one.
   * @throws SnapshotException if the journal does not reach so far; the next call begins anew.
   * @throws io.hotpair.journal.JournalException if the journal cannot be read.
   */
  public long follow(long sequence, long most, boolean isPressing) {
    try {
      return advance(sequence, most, isPressing ? guarded : leisurely).sequence();
    } catch (Throwable e) {
      onFailure(e);
      throw e;
    }
  }

  private ShadowState advance(long sequence, long most, Pacer pace) {
    long startNs = clock.nanoTime();
    ShadowState shadow = shadowBefore(sequence);
    long from = shadow.sequence();
    long to = from + Math.min(sequence - from, most);
    shadow.replay(source.journal(), to, pace, at -> check(shadow, source.digest(at)));
    replayed += to - from;
    replayNs += clock.nanoTime() - startNs;
    return shadow;
  }

  /**
   * Takes a snapshot up to a record, which must be committed.
   *
   * @throws SnapshotDivergenceException if the second instance has come to another state than the
   *     live one.
   * @throws SnapshotException if it cannot be taken; the next call begins anew.
   * @throws io.hotpair.journal.JournalException if the journal cannot be read.
   */
  public Taken take(long sequence) {
    return take(sequence, source.digest(sequence));
  }

  /**
   * Takes a snapshot of a record whose digest may be forgotten meanwhile: with the live node's
   * after that record, or {@link JournalSource#NO_DIGEST}.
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
    long startNs = clock.nanoTime();
    source.forceUpTo(shadow.sequence());
    SnapshotHeader header = shadow.header(cluster);
    long bytes = store.write(header, shadow.state(), guarded);
    long writeNs = clock.nanoTime() - startNs;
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
      shadow = new ShadowState(services.get(), sessionWindow);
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

  /** Returns the snapshot from which the journal leads to a sequence, or null. */
  private SnapshotFile newestUpTo(long sequence) {
    CorruptSnapshotException corrupt = null;
    for (SnapshotStore.Entry entry : store.list()) {
      if (entry.sequence() <= sequence
          && entry.sequence() + 1 >= source.journal().firstSequence()) {
        try {
          SnapshotFile file = SnapshotFile.verify(entry.path(), pacer);
          corruption = null;
          return file;
        } catch (CorruptSnapshotException e) {
          corrupt = e; // an older snapshot serves as well
        } catch (SnapshotException e) {
          // The failure may be temporary. An older snapshot serves as well.
        }
      }
    }
    corruption = source.journal().firstSequence() > 1 ? corrupt : null;
    return null;
  }

  /** Returns why the node could not restart from its snapshots, or null. Any thread. */
  public CorruptSnapshotException corruption() {
    return corruption;
  }

  private static void check(ShadowState shadow, long liveDigest) {
    if (liveDigest != JournalSource.NO_DIGEST) {
      long digest = shadow.state().digest();
      // The live node keeps a digest that looks like none, as that of an empty state may, as 1.
      if (digest != liveDigest && !(digest == JournalSource.NO_DIGEST && liveDigest == 1)) {
        throw new SnapshotDivergenceException(shadow.sequence(), liveDigest, digest);
      }
    }
  }

  private void onFailure(Throwable cause) {
    heap.onFailure(cause);
    forget();
  }

  /** Marks the second instance as in use, so that the JVM keeps it while memory is sufficient. */
  @SuppressWarnings("ReturnValueIgnored")
  void keepAlive() {
    if (retained != null) {
      retained.get();
    }
  }

  /** Lets the second instance go; the next snapshot begins from the last one. */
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
