package io.hotpair.engine.internal.snapshot;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Has snapshots taken when they are due, or when somebody asks by the file {@link #REQUEST_NAME},
 * and lets go what they make superfluous. None of this touches the serving state, so every failure
 * is reported and retried, and none is thrown. One thread, which may be slow.
 */
public final class SnapshotKeeper {
  /** A file of this name in the directory of snapshots asks for one; it goes when it is done. */
  public static final String REQUEST_NAME = "REQUEST";

  /** The request is renamed to this if the snapshot fails; the file then holds the reason. */
  public static final String FAILED_REQUEST_NAME = "REQUEST.failed";

  /** A fraction of a second's work; others that wait for this thread have their turn then. */
  private static final long PIECE_RECORDS = 1 << 16;

  private final SnapshotStore store;
  private final Snapshotter snapshotter;
  private final JournalSource source;
  private final Retention retention;
  private final SnapshotSchedule schedule;
  private final long digestInterval;
  private final IntSupplier factor;
  private final SnapshotEvents events;
  private final NanoClock clock;
  private final Path request;
  private final Backoff snapshotBackoff = new Backoff();
  private final Backoff retentionBackoff = new Backoff();
  private Goal goal;
  private long lastSequence;
  private long lastBytes;
  private long lastNs;
  private boolean isRetentionDue = true;

  /** The request file could not be removed: it must not cause one snapshot after another. */
  private boolean isRequestStuck;

  /** The snapshot that is being taken, and what the live node had come to by then. */
  private record Goal(long sequence, long liveDigest, boolean isRequested, boolean isPressing) {}

  /**
   * {@code factor} stretches the intervals by the node's role, and with 0 no snapshots are taken.
   */
  public SnapshotKeeper(
      Snapshotter snapshotter,
      Retention retention,
      SnapshotSchedule schedule,
      long digestInterval,
      IntSupplier factor,
      SnapshotEvents events,
      NanoClock clock) {
    this.snapshotter = snapshotter;
    store = snapshotter.store;
    source = snapshotter.source;
    this.retention = retention;
    this.schedule = schedule;
    this.digestInterval = digestInterval;
    this.factor = factor;
    this.events = events;
    this.clock = clock;
    request = store.directory().resolve(REQUEST_NAME);
    lastSequence = store.newest().sequence();
    lastBytes = source.journal().appendedBytes();
    lastNs = clock.nanoTime();
  }

  /** Does a part of what is due: to be called again until it returns 0. */
  public int work() {
    int count = 0;
    snapshotter.keepAlive();
    if (goal == null) {
      begin();
    }
    if (goal != null) {
      approach();
      count++;
    }
    if (isRetentionDue && !retentionBackoff.isWaiting(clock.nanoTime())) {
      isRetentionDue = letGo();
      count += isRetentionDue ? 0 : 1; // to wait for a follower is no work
    }
    return count;
  }

  private boolean letGo() {
    try {
      boolean isHeldBack = retention.run();
      if (retentionBackoff.hasFailed()) {
        retentionBackoff.onSuccess();
        events.onRetentionRecovered();
      }
      return isHeldBack;
    } catch (RuntimeException | OutOfMemoryError e) {
      retentionBackoff.onFailure(clock.nanoTime());
      events.onRetentionFailed(SnapshotException.describe(e));
      return true;
    }
  }

  private boolean isDue() {
    if (snapshotBackoff.hasFailed()) {
      return factor.getAsInt() > 0 && !snapshotBackoff.isWaiting(clock.nanoTime());
    }
    return isPressing()
        || (factor.getAsInt() > 0
            && schedule.isReplayLong(target() - lastSequence, store.newest()));
  }

  /**
   * Whether one is due, and not only for the next start to be quick. Under a load that leaves the
   * replay behind it comes to this in the end, so the journal stays bounded.
   */
  private boolean isPressing() {
    long bytes = source.journal().appendedBytes() - lastBytes;
    long elapsedNs = clock.nanoTime() - lastNs;
    return schedule.isDue(target() - lastSequence, bytes, elapsedNs, factor.getAsInt());
  }

  /** The last record after which the live node has taken a digest, if there is one. */
  private long target() {
    long committed = source.committed();
    return committed < digestInterval ? committed : committed / digestInterval * digestInterval;
  }

  private void begin() {
    boolean isRequested = !isRequestStuck && Files.exists(request);
    long sequence = target();
    if (sequence > lastSequence && (isRequested || isDue())) {
      boolean isPressing = isRequested || snapshotBackoff.hasFailed() || isPressing();
      lastBytes = source.journal().appendedBytes();
      lastNs = clock.nanoTime();
      lastSequence = sequence;
      goal = new Goal(sequence, source.digest(sequence), isRequested, isPressing);
    } else if (isRequested) {
      deleteRequest();
    }
  }

  private void approach() {
    Goal now = goal;
    goal = null;
    try {
      if (!now.isRequested()) { // an operator may know better than the estimate
        snapshotter.requireRoom();
      }
      boolean isPressing = now.isPressing() || isPressing();
      if (snapshotter.follow(now.sequence(), PIECE_RECORDS, isPressing) < now.sequence()) {
        goal = now;
        return;
      }
      events.onTaken(snapshotter.take(now.sequence(), now.liveDigest()));
    } catch (SnapshotDivergenceException e) {
      events.onDivergence(e);
      onFailure(now, e.getMessage());
      return;
    } catch (Throwable e) { // the service's code runs here, and can throw anything
      if (!Thread.currentThread().isInterrupted()) { // else the node is shutting down
        String why = SnapshotException.describe(e);
        events.onNotTaken(now.sequence(), why);
        onFailure(now, why);
      }
      return;
    }
    snapshotBackoff.onSuccess();
    isRetentionDue = true;
    if (now.isRequested() || isRequestStuck) {
      deleteRequest();
    }
  }

  private void onFailure(Goal failed, String why) {
    snapshotBackoff.onFailure(clock.nanoTime());
    lastSequence = store.newest().sequence();
    if (failed.isRequested()) {
      try {
        Files.writeString(request, why);
      } catch (IOException e) {
        // The disk may be full. The event log has the reason, too.
      }
      try {
        Files.move(request, request.resolveSibling(FAILED_REQUEST_NAME), REPLACE_EXISTING);
      } catch (IOException e) {
        deleteRequest();
      }
    }
  }

  private void deleteRequest() {
    try {
      Files.deleteIfExists(request);
      isRequestStuck = false;
    } catch (IOException e) {
      isRequestStuck = true;
      events.onNotTaken(lastSequence, request + " cannot be deleted: " + e);
    }
  }

  /** Another snapshot is there, from the primary: the next one begins from it. */
  public void onInstalled(long sequence) {
    lastSequence = Math.max(lastSequence, sequence);
    goal = null;
    isRetentionDue = true;
    snapshotter.forget();
  }
}
