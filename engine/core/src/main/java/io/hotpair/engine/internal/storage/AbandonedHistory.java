package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.snapshot.BaselineFile;
import io.hotpair.engine.internal.snapshot.Disk;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.node.DivergentHistoryException;
import io.hotpair.engine.kernel.state.CorruptSnapshotException;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.SkipTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes a node out of a history that the cluster has abandoned, and keeps what both histories share
 * (R6). The running node only writes the file {@value #PENDING_NAME}. Its next launch copies all
 * files aside, because they may be the only record of acknowledged operations (R3), and then
 * removes what follows the last shared record. A launch repeats those steps until it has deleted
 * the file.
 */
final class AbandonedHistory {
  static final String PENDING_NAME = "DIVERGED";

  private static final Pattern FORM = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,18}) \\S+");

  private final StoragePlan plan;
  private final StoragePort port;
  private final Disk disk;
  private final DiscardedNotice discarded;

  /**
   * The content of the file.
   *
   * @param end the last record of the abandoned history
   */
  private record Divergence(long sharedTo, Position end) {}

  AbandonedHistory(StoragePlan plan, StoragePort port) {
    this.plan = plan;
    this.port = port;
    disk = port.disk();
    discarded = new DiscardedNotice(disk, plan.directory(), plan.log().notices());
  }

  /** Makes the next launch leave the history. {@code derived} is copied with the journal. */
  void leave(DivergentHistoryException divergence, List<String> derived) throws IOException {
    Path copy = port.copyAside(derived);
    Position end = divergence.journalEnd();
    disk.replace(
        file(PENDING_NAME),
        divergence.sharedTo()
            + " "
            + end.epoch()
            + " "
            + end.sequence()
            + " "
            + copy.getFileName());
    plan.log()
        .event(
            "historyGivenUp",
            "sharedTo",
            divergence.sharedTo(),
            "appliedTo",
            divergence.appliedTo(),
            "keptIn",
            copy.toString());
    discarded.add(
        copy,
        "Operations may be LOST: this node had "
            + (divergence.isOfSkip()
                ? "other skips than the primary"
                : "records that the primary does not have")
            + ". Both histories are equal up to record "
            + divergence.sharedTo()
            + ". It continues with the primary's history, and keeps its old files in "
            + copy
            + ". To find the first lost operation, run 'hotpair journal diff' on that directory"
            + " and the primary's journal. Then move that directory away, which ends this notice.");
  }

  /** Removes what {@link #leave} has named. Call this directly after opening the journal. */
  void truncateIfDue(Journal journal) {
    try {
      Optional<Divergence> pending = readPending();
      if (pending.isEmpty()) {
        return;
      }
      // An earlier release ignores the file, and may since have served with the new history.
      if (journal.epochs().lastEpoch() <= pending.get().end().epoch()
          && journal.lastSequence() <= pending.get().end().sequence()) {
        truncate(journal, Math.min(pending.get().sharedTo(), journal.lastSequence()));
      }
      disk.deleteDurably(file(PENDING_NAME));
    } catch (IOException e) {
      throw new JournalException("the files in " + plan.directory() + " cannot be used: " + e, e);
    }
  }

  /** Every step can be repeated, and none changes what a repeat decides to keep. */
  private void truncate(Journal journal, long sharedTo) throws IOException {
    assert sharedTo <= journal.lastSequence() : "the records to keep are in the journal";
    SnapshotStore snapshots = new SnapshotStore(disk, plan.directory(), plan.capacities());
    snapshots.prepare();
    long last = canReplayTo(sharedTo, journal, snapshots) ? sharedTo : 0;
    for (SnapshotStore.Entry snapshot : snapshots.list()) {
      if (snapshot.sequence() > last) {
        disk.deleteDurably(snapshot.path());
      }
    }
    new DigestFile(disk, plan.directory(), plan.capacities().get(Capacity.STORED_DIGESTS))
        .removeFrom(last + 1);
    new MismatchFile(disk, plan.directory()).delete();
    truncateOutputs(last);
    if (last + 1 < journal.firstSequence()) {
      journal.restartAfter(new EpochTable());
    } else {
      journal.cut(last);
    }
    assert journal.lastSequence() <= sharedTo : "no abandoned record remains (R6)";
    journal.force();
    SkipTable shared = journal.skips().within(journal.epochs());
    if (!shared.equals(journal.skips())) {
      journal.storeSkips(shared);
    }
    plan.log().event("historyTruncated", "sharedTo", sharedTo, "keptTo", last);
  }

  /** Returns whether a snapshot, or the start of the journal, leads to the state after a record. */
  private boolean canReplayTo(long sequence, Journal journal, SnapshotStore snapshots) {
    try {
      SnapshotFile base =
          snapshots.baseOf(
              journal.firstSequence(),
              journal.epochs().upTo(sequence),
              plan.cluster(),
              plan.service().get(),
              (path, why) -> {});
      // The journal does not lead to a baseline (S9).
      return BaselineFile.read(snapshots).sequence() <= (base == null ? 0 : base.sequence());
    } catch (CorruptSnapshotException e) {
      return false;
    }
  }

  /** Removes the outputs of the records after the given one. */
  private void truncateOutputs(long sequence) {
    Path directory = file(NodeStorage.OUTPUTS_NAME);
    if (!disk.exists(directory)) {
      return;
    }
    try (Journal log = port.openOutputLog(directory)) {
      long kept = log.firstSequence() - 1;
      long removed = log.lastSequence() + 1;
      while (removed - kept > 1) {
        long middle = kept + (removed - kept) / 2;
        if (madeBy(log, middle) <= sequence) {
          kept = middle;
        } else {
          removed = middle;
        }
      }
      log.cut(kept);
      log.force();
    }
  }

  private static long madeBy(Journal log, long position) {
    try (JournalCursor cursor = log.cursor(position)) {
      return cursor.next()
          ? new OutputRecord().wrap(cursor.buffer(), cursor.offset(), cursor.length()).madeBy()
          : Long.MAX_VALUE;
    }
  }

  /** A damaged file counts as missing, because the next alignment finds the divergence again. */
  private Optional<Divergence> readPending() throws IOException {
    Path file = file(PENDING_NAME);
    Matcher parts = FORM.matcher(disk.exists(file) ? disk.readText(file) : "");
    if (!parts.matches()) {
      return Optional.empty();
    }
    Position end = new Position(Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)));
    return Optional.of(new Divergence(Long.parseLong(parts.group(1)), end));
  }

  private Path file(String name) {
    return plan.directory().resolve(name);
  }
}
