package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.snapshot.CatchUpFiles;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.NodeFiles;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.scan.JournalScan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Checks that the snapshots, the journal and the outputs in a directory belong to the same history.
 * Each part can be intact even though the parts are inconsistent, for example in a copy of a
 * running node.
 *
 * <p>Pass the snapshots to this class first, then the journal, then the outputs. A running node
 * writes these parts in the opposite order. Data that the node adds during the check is therefore
 * not mistaken for a loss.
 */
final class DirectoryConsistency {
  private final Path directory;
  private final Long2ObjectHashMap<SnapshotFile> snapshots = new Long2ObjectHashMap<>();
  private final OutputRecord output = new OutputRecord();
  private final boolean isBackup;

  /** The snapshots from a peer whose outputs had yet to enter the output log. */
  private final List<SnapshotFile> installing;

  /**
   * Whether the files may change during the check because the node is running. The node may have
   * written more than the check has read, or may be installing a peer's snapshot.
   */
  private final boolean isChanging;

  private JournalVerification journal;
  private EpochTable epochs = new EpochTable();
  private long lastMadeBy;
  private long lastOutputNs;

  DirectoryConsistency(Path directory, List<SnapshotFile> found) {
    this.directory = directory;
    found.forEach(snapshot -> snapshots.put(snapshot.sequence(), snapshot));
    installing = found.stream().filter(each -> Files.exists(CatchUpFiles.copiesOf(each))).toList();
    isBackup = BackupManifests.isBackup(directory);
    isChanging = isBackup || !ProcessFile.running(directory).isEmpty();
  }

  void onRecord(JournalScan scan) {
    SnapshotFile snapshot = snapshots.get(scan.sequence());
    if (snapshot != null && snapshot.header().timestampNs() != scan.record().timestampNs()) {
      throw foreign(snapshot);
    }
  }

  void onJournalEnd(JournalVerification found) {
    journal = found;
    epochs = found.history();
  }

  /**
   * Runs the final checks. {@code lastOutput} is the position of the last output, or 0 if there is
   * no output log.
   */
  void finish(long lastOutput) {
    checkSnapshots();
    checkOutputs(lastOutput);
  }

  private void checkSnapshots() {
    boolean hasBase = journal.firstSequence() == 1;
    for (SnapshotFile snapshot : snapshots.values()) {
      long sequence = snapshot.sequence();
      if (sequence > epochs.lastSequence()) {
        require(
            isChanging,
            "the journal ends with record %d, before the snapshot %s",
            epochs.lastSequence(),
            snapshot.path());
      } else if (snapshot.header().cluster().equals(journal.cluster())
          && snapshot.header().epochs().isSameAs(epochs.upTo(sequence))) {
        hasBase |= sequence + 1 >= journal.firstSequence();
      } else {
        throw foreign(snapshot);
      }
    }
    // Only a node's directory needs a snapshot. An archive or a standalone output log never has
    // one.
    boolean isOfNode = Files.exists(directory.resolve(NodeFiles.MEMBERSHIP));
    require(
        hasBase || !isOfNode || isChanging,
        "the journal begins with record %d, and no snapshot contains the records before it",
        journal.firstSequence());
  }

  void onOutput(JournalScan scan) {
    long madeBy = output.wrap(scan.buffer(), scan.offset(), scan.length()).madeBy();
    if (madeBy <= epochs.lastSequence() && output.epoch() == epochs.epochOf(madeBy)) {
      lastMadeBy = madeBy;
      lastOutputNs = output.timestampNs();
    } else {
      require(
          isChanging,
          "output %d comes from record %d of epoch %d, which is not in the journal",
          output.position(),
          madeBy,
          output.epoch());
    }
  }

  private void checkOutputs(long position) {
    for (SnapshotFile snapshot : snapshots.values()) {
      // A backup may lack outputs that the node had pruned. The backup command warns about that.
      require(
          snapshot.outputs() <= position
              || snapshot.sequence() > epochs.lastSequence()
              || isBackup
              || installing.contains(snapshot),
          "the output log ends at position %d, but the snapshot %s includes outputs up to %d. The"
              + " %d outputs in between are LOST: replay does not recreate them",
          position,
          snapshot.path(),
          snapshot.outputs(),
          snapshot.outputs() - position);
    }
    if (lastMadeBy > 0 && !isChanging) {
      requireSameTime();
    }
  }

  /**
   * Checks that the last output has the same timestamp as the journal record that produced it. This
   * detects files from different clusters, which can have the same epochs and sequence numbers but
   * not the same timestamps.
   */
  private void requireSameTime() {
    try (JournalScan scan = JournalScan.open(directory, lastMadeBy)) {
      require(
          !scan.next()
              || scan.sequence() != lastMadeBy
              || scan.record().timestampNs() == lastOutputNs,
          "the last output does not come from record %d of this journal",
          lastMadeBy);
    }
  }

  private JournalException foreign(SnapshotFile snapshot) {
    return mismatch("the snapshot " + snapshot.path() + " is not of this journal's history");
  }

  private void require(boolean condition, String format, Object... values) {
    if (!condition) {
      throw mismatch(String.format(Locale.ROOT, format, values));
    }
  }

  private JournalException mismatch(String finding) {
    return new JournalException(
        "INCONSISTENT: the files in "
            + directory
            + " do not belong together: "
            + finding
            + ". If this is a copy of a running node, do not start from it: use 'hotpair backup'"
            + " and 'hotpair restore'. If it is a node's own directory, start the node while the"
            + " other one serves. After a power failure, outputs may be ahead of the journal:"
            + " start the node as usual, and it removes them.");
  }
}
