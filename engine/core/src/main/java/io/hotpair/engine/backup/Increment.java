package io.hotpair.engine.backup;

import io.hotpair.engine.backup.SourceNode.PinnedSnapshot;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.manifest.BackupFile.Log;
import io.hotpair.journal.manifest.BackupFile.Segment;
import io.hotpair.journal.manifest.BackupFile.Snapshot;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.SkipTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One pass of a backup run. It copies the data that the backup lacks, up to the last record that
 * the node had applied when the pass began.
 *
 * <p>The node never waits for the copy, and may delete files meanwhile. The pass therefore first
 * opens the snapshots, which keeps them readable, and then copies the logs before the snapshots. If
 * the node prunes records that are still needed, the pass ends early, but its result is consistent.
 */
final class Increment {
  private final SourceNode node;
  private final BackupStore store;
  private final Throttle throttle;
  private final CorruptSnapshots corrupt;
  private final EpochTable epochs;
  private final SkipTable skips;
  private final List<Segment> journal;
  private final List<Segment> outputs;
  private final List<Snapshot> snapshots;
  private final long coveredNs;
  private final RecordFlyweight record = new RecordFlyweight();

  /** The last record that the backup can restore. */
  private long last;

  /**
   * The position of the oldest output in the node's output log. It is 0 until that log has been
   * read, so that no output is assumed to be pruned.
   */
  private long firstRetainedOutput;

  Increment(
      SourceNode node,
      BackupStore store,
      BackupManifest before,
      Throttle throttle,
      CorruptSnapshots corrupt) {
    this.corrupt = corrupt;
    this.node = node;
    this.store = store;
    this.throttle = throttle;
    epochs = node.journal().epochs();
    skips = node.journal().skips();
    journal = new ArrayList<>(before.journal());
    outputs = new ArrayList<>(before.outputs());
    snapshots = new ArrayList<>(before.snapshots());
    last = before.lastSequence();
    coveredNs = before.untilNs();
  }

  /**
   * Copies the node's new records, outputs and snapshots into the backup. If the node has pruned
   * records that the backup lacks, the backup resumes from one of the node's snapshots.
   *
   * @param isHurried true to resume from the node's newest snapshot, false to resume from its
   *     oldest snapshot.
   * @param isWanted decides whether to copy an optional snapshot.
   * @return false if the snapshot from which the backup resumes is corrupt. The copied data cannot
   *     be restored then, so discard this increment.
   */
  boolean copy(boolean isHurried, Predicate<SnapshotStore.Entry> isWanted) throws IOException {
    long first = node.journal().firstSequence();
    JournalReader archive = last > 0 && first > last + 1 ? node.archiveFrom(last + 1) : null;
    boolean needsBase = first > last + 1 && archive == null;
    List<SnapshotStore.Entry> available = corrupt.exclude(node.snapshots());
    try (PinnedSnapshot base = needsBase ? pinBase(available, isHurried) : null;
        PinnedSnapshot newest = pinNewest(available, isWanted)) {
      if (needsBase && base == null) {
        return true; // the node has just replaced its snapshots, or has no intact one
      }
      if (archive != null) {
        copyJournal(archive, last + 1, first - 1);
      }
      long from = base != null && isHurried ? base.entry().sequence() + 1 : last + 1;
      if (base != null) {
        last = base.entry().sequence();
      }
      copyJournal(node.journal(), Math.max(from, first), node.applied());
      copyOutputs();
      if (!copySnapshot(base)) {
        return false;
      }
      copyUpToBaseline(available);
      if (!copySnapshot(newest)) {
        copyFirstIntact(available.subList(1, available.size()));
      }
    }
    SegmentMerger.mergeTail(store, journal, throttle);
    SegmentMerger.mergeTail(store, outputs, throttle);
    return true;
  }

  private static @Nullable PinnedSnapshot pinBase(
      List<SnapshotStore.Entry> available, boolean isHurried) throws IOException {
    return available.isEmpty()
        ? null
        : SourceNode.pin(available.get(isHurried ? 0 : available.size() - 1));
  }

  private static @Nullable PinnedSnapshot pinNewest(
      List<SnapshotStore.Entry> available, Predicate<SnapshotStore.Entry> isWanted)
      throws IOException {
    return available.isEmpty() || !isWanted.test(available.get(0))
        ? null
        : SourceNode.pin(available.get(0));
  }

  private void copyJournal(JournalReader source, long from, long to) throws IOException {
    long next = from;
    try (SegmentWriter writer = new SegmentWriter(store, Log.JOURNAL, journal)) {
      try (JournalCursor cursor = source.cursor(from)) {
        for (; next <= to && cursor.next(); next++) {
          writer.append(record.wrap(cursor.buffer(), cursor.offset(), cursor.length()));
          throttle.onBytes(record.length(), "journal", (next - from) / (to - from + 1.0));
        }
      } catch (JournalException e) {
        if (source != node.journal() || !node.hasPruned(next)) {
          throw e;
        }
      }
      writer.finish();
    }
    last = Math.max(last, next - 1);
  }

  private void copyOutputs() throws IOException {
    JournalReader log = node.openOutputs();
    try (SegmentWriter writer = new SegmentWriter(store, Log.OUTPUTS, outputs)) {
      while (log != null) {
        firstRetainedOutput = log.firstSequence();
        try {
          copyOutputs(log, writer);
          log = null;
        } catch (JournalException e) {
          log = node.openOutputs();
          if (log == null || log.firstSequence() <= firstRetainedOutput) {
            throw e;
          } // else pruned: continue after the gap
        }
        writer.finish();
      }
    }
  }

  private void copyOutputs(JournalReader log, SegmentWriter writer) throws IOException {
    long copied = outputs.isEmpty() ? 0 : outputs.get(outputs.size() - 1).last();
    long from = Math.max(copied + 1, log.firstSequence());
    if (from > log.lastSequence()) {
      return;
    }
    OutputRecord output = new OutputRecord();
    double count = log.lastSequence() - from + 1.0;
    try (JournalCursor cursor = log.cursor(from)) {
      while (cursor.next()
          && isCommitted(output.wrap(cursor.buffer(), cursor.offset(), cursor.length()))) {
        writer.append(record.wrap(cursor.buffer(), cursor.offset(), cursor.length()));
        throttle.onBytes(record.length(), "outputs", (record.sequence() - from) / count);
      }
    }
  }

  /**
   * Returns whether an output was produced by a committed record that the backup covers. After a
   * power failure, the output log may end with outputs of discarded records (O4). It may also end
   * with outputs of a callback that never returned (O10). The node counts neither.
   */
  private boolean isCommitted(OutputRecord output) {
    return output.position() <= node.outputs()
        && output.madeBy() <= last
        && output.epoch() == epochs.epochOf(output.madeBy());
  }

  /** Copies the snapshots that may be the only record of a skip, and are therefore not optional. */
  private void copyUpToBaseline(List<SnapshotStore.Entry> newestFirst) throws IOException {
    long baseline = node.baseline().sequence();
    for (int i = newestFirst.size() - 1; i >= 0 && newestCopied() < baseline; i--) {
      try (PinnedSnapshot pinned = SourceNode.pin(newestFirst.get(i))) {
        copySnapshot(pinned);
      }
    }
  }

  private long newestCopied() {
    return snapshots.isEmpty() ? 0 : snapshots.get(snapshots.size() - 1).sequence();
  }

  private void copyFirstIntact(List<SnapshotStore.Entry> newestFirst) throws IOException {
    for (SnapshotStore.Entry entry : newestFirst) {
      try (PinnedSnapshot pinned = SourceNode.pin(entry)) {
        if (pinned != null && copySnapshot(pinned)) {
          return;
        }
      }
    }
  }

  /** Copies a snapshot if the backup can use it. Returns false if the snapshot is corrupt. */
  private boolean copySnapshot(@Nullable PinnedSnapshot pinned) throws IOException {
    long newest = newestCopied();
    if (pinned == null || pinned.entry().sequence() <= newest || pinned.entry().sequence() > last) {
      return true;
    }
    try (DraftFile draft = store.newFile(Snapshot.DIRECTORY)) {
      draft.append(pinned.channel(), throttle, "snapshot");
      SnapshotFile copy = verify(draft.path(), pinned.entry());
      if (copy == null) {
        return false;
      }
      SnapshotHeader header = copy.header();
      Snapshot snapshot =
          new Snapshot(
              header.sequence(),
              header.epoch(),
              header.timestampNs(),
              copy.outputs(),
              draft.length(),
              draft.checksum());
      store.publish(draft, snapshot);
      snapshots.add(snapshot);
      return true;
    }
  }

  private @Nullable SnapshotFile verify(Path copy, SnapshotStore.Entry source) {
    SnapshotException damage = null;
    try {
      SnapshotFile file = SnapshotFile.verify(copy, throttle.pacer());
      if (file.header().epochs().isSameAs(epochs.upTo(source.sequence()))) {
        return file;
      }
    } catch (SnapshotException e) {
      damage = e;
    }
    corrupt.report(source, damage);
    return null;
  }

  /** Returns whether the backup now contains everything that the node had applied. */
  boolean isComplete() {
    return last >= node.applied();
  }

  long firstRetainedOutput() {
    return firstRetainedOutput;
  }

  /**
   * Returns a manifest of the backup, including the files that this increment copied. A node that
   * is current replaces the time that earlier runs have covered, which corrects a time from a wrong
   * clock.
   */
  BackupManifest manifest() {
    Instant currentAt = node.currentAt();
    long untilNs = currentAt != null && isComplete() ? EpochNanos.of(currentAt) : coveredNs;
    long lastNs =
        Math.max(
            journal.isEmpty() ? 0 : journal.get(journal.size() - 1).lastNs(),
            snapshots.isEmpty() ? 0 : snapshots.get(snapshots.size() - 1).timestampNs());
    long endNs = Math.max(untilNs, lastNs);
    return new BackupManifest(
        node.identity(),
        epochs.upTo(last),
        endNs,
        journal,
        outputs,
        snapshots,
        skips.within(epochs.upTo(last)));
  }
}
