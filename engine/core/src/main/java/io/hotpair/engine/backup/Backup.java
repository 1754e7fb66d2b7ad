package io.hotpair.engine.backup;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.manifest.BackupSelection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Copies the committed history of a running node or observer into a directory. A backup runs on the
 * node's host, either in the node's process or in another process. The node never waits for the
 * backup.
 *
 * <pre>{@code
 * try (Backup backup = Backup.open(new BackupContext().settings(settings).to(directory))) {
 *   backup.run();
 * }
 * }</pre>
 *
 * <p>Each run adds only what is new. If a run fails or is killed, the results of earlier runs stay
 * valid. Not thread-safe, except that any thread may call {@link #stop}.
 */
public final class Backup implements AutoCloseable {
  private final BackupListener listener;
  private final List<ClusterBackup> clusters = new ArrayList<>();
  private final CountDownLatch stopped = new CountDownLatch(1);

  private Backup(BackupContext context, Path target) {
    listener = context.listener;
    try {
      context.nodes.forEach((name, settings) ->
          clusters.add(
              new ClusterBackup(context, settings, target.resolve(name), this::isStopped)));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * Locks the target directory, and creates it if it is missing. Nothing is copied until you call
   * {@link #run} or {@link #follow}.
   *
   * @param context the options, including the source and the target. Do not change them afterwards.
   * @throws BackupException if the target contains other data, or another backup has locked it.
   * @throws IllegalArgumentException if the context lacks the source or the target.
   */
  public static Backup open(BackupContext context) {
    if (context.nodes.isEmpty() || context.target == null) {
      throw new IllegalArgumentException("a backup needs settings(..) or system(..), and to(..)");
    }
    if (!context.nodes.containsKey("") && BackupManifests.isBackup(context.target)) {
      throw BackupException.refusal(
          "%s is the backup of a single cluster, not of a system. Choose another directory.",
          context.target);
    }
    return new Backup(context, context.target);
  }

  /**
   * Returns the sequence numbers to which a backup can be restored, according to the newest
   * manifest whose files all exist.
   *
   * @param directory the backup directory of one cluster.
   * @return the ranges in ascending order. There are several ranges if the backup has gaps.
   * @throws BackupException if the directory has no complete backup.
   */
  public static List<SequenceRange> restorable(Path directory) {
    try {
      return Coverage.restorable(BackupSelection.of(directory).manifest());
    } catch (IOException | JournalException e) {
      throw BackupException.permanent(BackupException.describe(e), e);
    }
  }

  /**
   * Updates the backup, up to the last record that the node has applied.
   *
   * @return one result for each cluster.
   * @throws BackupException if the run fails or is stopped. A run also fails if the node is cut off
   *     or still catching up, or has deleted history that the backup lacks. It first copies what
   *     the node has.
   */
  public List<BackupResult> run() {
    requireOpen();
    try {
      List<BackupResult> results = runEach();
      // A restore can use a component's snapshot only if the backups of the components that feed
      // it reach at least as far. A second, short pass ensures that.
      if (clusters.size() > 1) {
        for (int i = 0; i < clusters.size(); i++) {
          results.set(i, combine(results.get(i), clusters.get(i).run(true)));
        }
      }
      results.forEach(listener::onCompleted);
      clusters.forEach(ClusterBackup::requireNoNewGap);
      return results;
    } catch (Throttle.CancelledException e) {
      throw BackupException.retriable(
          "The backup was stopped before it was complete. Earlier backups are still valid.", e);
    }
  }

  /** Backs up every cluster, even if an earlier one fails, and then throws the first failure. */
  private List<BackupResult> runEach() {
    List<BackupResult> results = new ArrayList<>();
    List<BackupException> failures = new ArrayList<>();
    for (ClusterBackup cluster : clusters) {
      try {
        results.add(cluster.run(false));
      } catch (BackupException e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      failures.stream().skip(1).forEach(listener::onWarning);
      throw failures.get(0);
    }
    return results;
  }

  private static BackupResult combine(BackupResult first, BackupResult second) {
    return new BackupResult(
        second.cluster(),
        second.directory(),
        second.lastSequence(),
        first.addedRecords() + second.addedRecords(),
        first.addedBytes() + second.addedBytes(),
        second.totalBytes(),
        second.restorable(),
        Stream.concat(first.missedRecords().stream(), second.missedRecords().stream()).toList(),
        Stream.concat(first.missedOutputs().stream(), second.missedOutputs().stream()).toList());
  }

  /**
   * Runs the backup repeatedly until {@link #stop} is called. A {@linkplain
   * BackupException#isRetriable retriable} failure, such as a node that is down, goes to {@link
   * BackupListener#onWarning}, and the next run tries again.
   *
   * @param interval the pause between two runs; positive.
   * @throws BackupException if a failure is not retriable, or a run has left a new gap.
   * @throws InterruptedException if the thread is interrupted.
   */
  public void follow(Duration interval) throws InterruptedException {
    if (interval.isNegative() || interval.isZero()) {
      throw new IllegalArgumentException("interval must be positive: " + interval);
    }
    requireOpen();
    do {
      clusters.forEach(this::runOrWarn);
    } while (!stopped.await(TimeUnit.NANOSECONDS.convert(interval), TimeUnit.NANOSECONDS));
  }

  private void runOrWarn(ClusterBackup cluster) {
    try {
      listener.onCompleted(cluster.run(true));
    } catch (Throttle.CancelledException e) {
      // The loop ends at its next wait.
    } catch (BackupException e) {
      if (!e.isRetriable()) {
        throw e;
      }
      listener.onWarning(e);
    }
    cluster.requireNoNewGap();
  }

  /**
   * Stops the backup. {@link #follow} then returns soon, and an unfinished {@link #run} may fail. A
   * stopped backup cannot be restarted.
   */
  public void stop() {
    stopped.countDown();
  }

  private void requireOpen() {
    if (clusters.isEmpty()) {
      throw new IllegalStateException("the backup is closed");
    }
  }

  private boolean isStopped() {
    return stopped.getCount() == 0;
  }

  /** Unlocks the target directory. Call it after {@link #run} or {@link #follow} has returned. */
  @Override
  public void close() {
    clusters.forEach(ClusterBackup::close);
    clusters.clear();
  }
}
