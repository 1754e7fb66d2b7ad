package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.service.ReplicatedService;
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
  private final Pacer leisurely;
  private final NanoClock clock;
  private ShadowState shadow;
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
    this.store = store;
    this.source = source;
    this.services = services;
    this.cluster = cluster;
    this.sessionWindow = sessionWindow;
    this.pacer = pacer;
    leisurely = pacer.leisurely();
    this.clock = clock;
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
      long startNs = clock.nanoTime();
      ShadowState at = shadowBefore(sequence);
      long from = at.sequence();
      Pacer pace = isPressing ? pacer : leisurely;
      at.replay(source.journal(), from + Math.min(sequence - from, most), pace, this::check);
      replayed += at.sequence() - from;
      replayNs += clock.nanoTime() - startNs;
      return at.sequence();
    } catch (RuntimeException | Error e) {
      forget();
      throw e;
    }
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
      follow(sequence, Long.MAX_VALUE, true);
      check(sequence, liveDigest);
      long startNs = clock.nanoTime();
      source.forceUpTo(sequence);
      SnapshotHeader header = shadow.header(cluster);
      long bytes = store.write(header, shadow.state(), pacer);
      long writeNs = clock.nanoTime() - startNs;
      Taken taken = new Taken(sequence, header.epoch(), bytes, replayed, replayNs, writeNs);
      replayed = 0;
      replayNs = 0;
      return taken;
    } catch (RuntimeException | Error e) {
      forget();
      throw e;
    }
  }

  private ShadowState shadowBefore(long sequence) {
    if (shadow == null || shadow.sequence() > sequence) {
      shadow = new ShadowState(services.get(), sessionWindow);
      SnapshotFile base = newestUpTo(sequence);
      if (base != null) {
        shadow.restore(base, pacer);
      }
    }
    if (shadow.sequence() + 1 < source.journal().firstSequence()) {
      throw new SnapshotException(
          "the journal begins with record "
              + source.journal().firstSequence()
              + ", and there is no whole snapshot in "
              + store.directory()
              + " from which to go on there");
    }
    return shadow;
  }

  private SnapshotFile newestUpTo(long sequence) {
    for (SnapshotStore.Entry entry : store.list()) {
      if (entry.sequence() <= sequence
          && entry.sequence() + 1 >= source.journal().firstSequence()) {
        try {
          return SnapshotFile.verify(entry.path(), pacer);
        } catch (SnapshotException e) {
          // named when the node started, or when it was found; an older one does it too
        }
      }
    }
    return null;
  }

  private void check(long sequence) {
    check(sequence, source.digest(sequence));
  }

  private void check(long sequence, long liveDigest) {
    if (liveDigest != JournalSource.NO_DIGEST) {
      long digest = shadow.state().digest();
      // The live node keeps a digest that looks like none, as that of an empty state may, as 1.
      if (digest != liveDigest && !(digest == JournalSource.NO_DIGEST && liveDigest == 1)) {
        throw new SnapshotDivergenceException(sequence, liveDigest, digest);
      }
    }
  }

  /** Lets the second instance go; the next snapshot begins from the last one. */
  public void forget() {
    shadow = null;
    replayed = 0;
    replayNs = 0;
  }
}
