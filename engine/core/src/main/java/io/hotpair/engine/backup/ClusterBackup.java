package io.hotpair.engine.backup;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.status.LastBackup;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.manifest.BackupFile;
import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Snapshot;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.SkipTable.Skip;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/** Keeps the backup of one cluster up to date. */
final class ClusterBackup implements AutoCloseable {
  private static final String REMEDY =
      "Back up more often, give the node more disk space, or raise any limit on its history, such as hotpair.retention.bytes.";

  /**
   * The share of one core that a backup may use. The backup works in short bursts, so it only
   * briefly delays other threads on that core.
   */
  private static final int CPU_PERCENT = 50;

  /**
   * The maximum number of copy attempts in one backup run. Another attempt is needed if the node
   * prunes records before they are copied.
   */
  private static final int MAX_INCREMENTS = 5;

  private static final int HURRIED_INCREMENTS = 2;

  private static final Duration SNAPSHOT_INTERVAL = Duration.ofHours(1);

  private final BackupContext context;
  private final Settings settings;
  private final BooleanSupplier isStopped;
  private final BackupStore store;
  private final CorruptSnapshots corruptSnapshots;
  private boolean hasNewGap;

  ClusterBackup(BackupContext context, Settings settings, Path target, BooleanSupplier isStopped) {
    this.context = context;
    this.settings = settings;
    this.isStopped = isStopped;
    corruptSnapshots = new CorruptSnapshots(context.listener);
    try {
      store = new BackupStore(target, context.diskHook);
    } catch (IOException | UncheckedIOException e) {
      throw failure(target, e);
    }
  }

  /**
   * Copies the node's data that the backup does not have yet.
   *
   * @param skipsSnapshots true to skip a new snapshot if the backup already has a recent snapshot,
   *     and only a short journal follows that snapshot.
   */
  BackupResult run(boolean skipsSnapshots) {
    try {
      BackupManifest before = store.current();
      try {
        return copy(before, skipsSnapshots);
      } catch (IOException | RuntimeException e) {
        freeSpace(e);
        throw e;
      }
    } catch (IOException | UncheckedIOException | JournalException | SnapshotException e) {
      throw failure(store.directory(), e);
    }
  }

  private BackupResult copy(@Nullable BackupManifest stored, boolean skipsSnapshots)
      throws IOException {
    Throttle throttle =
        new Throttle(
            settings.get(Setting.CLUSTER),
            context.maxBytesPerSecond,
            new Pacer(CPU_PERCENT, SystemNanoClock.INSTANCE),
            isStopped,
            context.listener::onProgress);
    BackupManifest current = stored;
    for (int i = 0; i < MAX_INCREMENTS; i++) {
      SourceNode node = new SourceNode(settings, context.positions);
      BackupManifest before = current == null ? empty(node) : current;
      requireContinuation(node, before);
      // Without the cluster's time, nothing counts as old.
      Instant currentAt = node.currentAt();
      Instant start = currentAt == null ? Instant.EPOCH : currentAt;
      long startNs = System.nanoTime();
      // No single clock deletes (E2).
      Instant agreed = Collections.min(List.of(start, context.clock.instant()));
      store.deleteUnlisted(agreed);
      Increment increment = new Increment(node, store, before, throttle, corruptSnapshots);
      // Resuming from the newest snapshot skips the node's whole history, so it is the last resort.
      boolean isHurried = i >= MAX_INCREMENTS - HURRIED_INCREMENTS;
      if (!increment.copy(isHurried, it -> !skipsSnapshots || isWorthCopying(it, before, start))) {
        continue;
      }
      long firstOutput = increment.firstRetainedOutput();
      boolean hasGap =
          node.journal().firstSequence() > before.lastSequence() + 1
              || firstOutput > Coverage.lastOutput(before) + 1;
      if (hasGap && node.regainsSegments(firstOutput, throttle)) {
        continue; // the records were deleted rather than pruned, and a gap would be permanent
      }
      BackupManifest after = increment.manifest();
      node.requireNotRestarted();
      if (after.lastSequence() > 0) {
        current = withoutExpired(after, agreed, firstOutput);
        store.commit(current, start.plusNanos(System.nanoTime() - startNs));
        warnOfGaps(before, after);
      }
      if (increment.isComplete() && current != null) {
        if (currentAt == null) {
          throw notCurrent(current);
        }
        recordOnNode(current, currentAt);
        return result(stored == null ? empty(node) : stored, after, current);
      }
    }
    throw BackupException.retriable(
        "The node prunes its journal faster than the backup copies it, or has no snapshot that is"
            + " intact and that the journal continues. The backup is valid, but not current. Raise --rate, let"
            + " the node keep more history, or back up the other node.",
        null);
  }

  private BackupException notCurrent(BackupManifest manifest) {
    return BackupException.retriable(
        "The backup "
            + store.directory()
            + " may LACK committed operations, because the node is cut off from its cluster or is"
            + " still catching up. The backup is valid up to sequence "
            + manifest.lastSequence()
            + ". Check the node with 'hotpair status', or back up another node.",
        null);
  }

  private static BackupManifest empty(SourceNode node) {
    return new BackupManifest(
        node.identity(), new EpochTable(), 0, List.of(), List.of(), List.of());
  }

  private void requireContinuation(SourceNode node, BackupManifest backup) {
    BackupManifest.Source own = node.identity();
    BackupManifest.Source stored = backup.source();
    if (own.clusterId() != stored.clusterId()) {
      throw BackupException.refusal(
          "%s is a backup of another cluster ('%s', id %016x) than this node's ('%s', id %016x)."
              + " Nothing was written. Choose another directory. A restored cluster needs a new"
              + " one, too.",
          store.directory(),
          stored.clusterName(),
          stored.clusterId(),
          own.clusterName(),
          own.clusterId());
    }
    long applied = node.applied();
    long common = Math.min(applied, backup.lastSequence());
    if (!node.journal().epochs().upTo(common).isSameAs(backup.epochs().upTo(common))) {
      throw BackupException.refusal(
          "%s contains committed records that the cluster has lost, after a forced promotion or a"
              + " power failure of all hosts. Nothing was written. Keep that backup, and back up"
              + " into a new directory.",
          store.directory());
    }
    List<Skip> disputed =
        backup
            .skips()
            .differenceFrom(node.journal().skips())
            .within(backup.epochs().upTo(common))
            .rows();
    if (!disputed.isEmpty()) {
      throw BackupException.refusal(
          "%s and the node disagree on whether record %d was skipped. Nothing was written. Keep"
              + " that backup, and back up into a new directory.",
          store.directory(), disputed.get(0).sequence());
    }
    if (applied < backup.lastSequence()) {
      throw BackupException.retriable(
          "The node has applied only "
              + applied
              + " records, and the backup already has "
              + backup.lastSequence()
              + ". Run the backup again when the node has caught up.",
          null);
    }
  }

  /**
   * Returns whether to copy a new snapshot, which is the case if the backup's newest snapshot is
   * old or is followed by a long journal. A node may take snapshots far more often than a backup
   * needs them.
   */
  private boolean isWorthCopying(SnapshotStore.Entry entry, BackupManifest backup, Instant now) {
    if (backup.snapshots().isEmpty()) {
      return true;
    }
    Snapshot newest = backup.snapshots().get(backup.snapshots().size() - 1);
    long journalBytes =
        backup.journal().stream()
            .filter(segment -> segment.last() > newest.sequence())
            .mapToLong(BackupFile.Segment::recordBytes)
            .sum();
    // History can only be dropped up to a snapshot.
    Duration interval =
        context.keep == null
            ? SNAPSHOT_INTERVAL
            : Collections.min(List.of(SNAPSHOT_INTERVAL, context.keep.dividedBy(4)));
    return journalBytes >= entry.path().toFile().length()
        || !EpochNanos.toInstant(newest.timestampNs()).plus(interval).isAfter(now);
  }

  private BackupManifest withoutExpired(
      BackupManifest manifest, Instant now, long firstRetainedOutput) {
    if (context.keep == null) {
      return manifest;
    }
    long cutoffNs = EpochNanos.of(now) - TimeUnit.NANOSECONDS.convert(context.keep);
    return Coverage.since(manifest, cutoffNs, firstRetainedOutput);
  }

  /**
   * Warns the listener of new gaps in the backup. The warning cannot wait for the end of the run:
   * if the run failed, later runs would not report these gaps.
   */
  private void warnOfGaps(BackupManifest before, BackupManifest after) {
    for (SequenceRange gap : Coverage.gapsAfter(after, Log.JOURNAL, before.lastSequence())) {
      warnOfGap(
          "records "
              + gap
              + " before they were copied, so those moments cannot be restored. "
              + REMEDY);
    }
    for (SequenceRange gap : Coverage.gapsAfter(after, Log.OUTPUTS, Coverage.lastOutput(before))) {
      warnOfGap("outputs " + gap + " before they were copied. " + REMEDY);
    }
  }

  /**
   * Throws once if a run has stored a gap, however that run has ended. The listener has been warned
   * of the gap, but a scheduler or a supervisor sees only failures.
   */
  void requireNoNewGap() {
    if (hasNewGap) {
      hasNewGap = false;
      throw BackupException.refusal(
          "The backup %s has a new gap, which can NEVER be restored. The rest of it is valid, and the next run continues it. "
              + REMEDY,
          store.directory());
    }
  }

  private void warnOfGap(String pruned) {
    hasNewGap = true;
    context.listener.onWarning(
        BackupException.retriable("The backup has a gap: the node had pruned " + pruned, null));
  }

  private void recordOnNode(BackupManifest manifest, Instant time) {
    Path directory = SourceNode.directoryOf(settings);
    try {
      new LastBackup(time, manifest.lastSequence(), store.directory().toAbsolutePath().toString())
          .write(directory);
    } catch (IOException e) {
      context.listener.onWarning(
          BackupException.retriable(
              "The backup is complete, but status and the metrics will not show it: "
                  + BackupException.describe(e)
                  + " Run the backup as a user who may write to "
                  + directory
                  + ".",
              e));
    }
  }

  /**
   * Builds the result of a backup run. Gaps are read from {@code after} instead of {@code kept},
   * because {@code kept} omits the history that has expired.
   */
  private BackupResult result(BackupManifest before, BackupManifest after, BackupManifest kept) {
    Set<BackupFile> known = new HashSet<>(before.files());
    long records =
        after.journal().stream()
            .mapToLong(
                it -> Math.max(0, it.last() - Math.max(it.first() - 1, before.lastSequence())))
            .sum();
    return new BackupResult(
        kept.source().clusterName(),
        store.directory(),
        kept.lastSequence(),
        records,
        kept.files().stream().filter(it -> !known.contains(it)).mapToLong(BackupFile::length).sum(),
        kept.files().stream().mapToLong(BackupFile::length).sum(),
        Coverage.restorable(kept),
        Coverage.gapsAfter(after, Log.JOURNAL, before.lastSequence()),
        Coverage.gapsAfter(after, Log.OUTPUTS, Coverage.lastOutput(before)));
  }

  private void freeSpace(Exception failure) {
    try {
      if (!(failure instanceof BackupException known) || known.isRetriable()) {
        store.deleteUnlisted(Instant.EPOCH);
      }
    } catch (IOException | RuntimeException e) {
      failure.addSuppressed(e); // the next run deletes them
    }
  }

  private static BackupException failure(Path target, Exception cause) {
    boolean isOfNode = cause instanceof JournalException || cause instanceof SnapshotException;
    return BackupException.retriable(
        "The backup to "
            + target
            + " failed: "
            + BackupException.describe(cause)
            + " Earlier backups there are still valid. "
            + (isOfNode
                ? "Run the backup again, or back up the other node."
                : "Check the free space and the permissions, and run the backup again."),
        cause);
  }

  @Override
  public void close() {
    CloseHelper.quietClose(store);
  }
}
