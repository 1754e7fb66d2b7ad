package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.snapshot.CacheMemory;
import io.hotpair.engine.internal.snapshot.CatchUpFiles;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.writer.SegmentedJournal;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A node's journal, snapshots and output log. All three are opened before any state is loaded into
 * the service. If a file is corrupt, the node can therefore repair its files and open them again.
 */
public final class NodeStorage implements AutoCloseable {
  static final String OUTPUTS_NAME = "outputs";

  private final SegmentedJournal journal;
  private final NodeSnapshots snapshots;
  private final NodeDigests digests;
  final StorageHealth health;

  /** The snapshot to start from. */
  private final @Nullable SnapshotFile base;

  final StoragePlan plan;
  final StoragePort port;

  private volatile @Nullable SegmentedJournal outputLog;
  private @Nullable RuntimeException missingOutputs;
  private @Nullable RuntimeException reported;
  private @Nullable CacheMemory caches;

  /** Opens all of the node's files. If this constructor fails, no file stays open. */
  NodeStorage(StoragePlan plan, StoragePort port) {
    this.plan = plan;
    this.port = port;
    health = new StorageHealth(plan.log(), plan.directory());
    journal = port.openJournal();
    digests = new NodeDigests(plan, port, journal);
    NodeSnapshots opened = null;
    try {
      new AbandonedHistory(plan, port).truncateIfDue(journal);
      opened = new NodeSnapshots(plan, port, journal, new OutputLogs(), health);
      snapshots = opened;

      if (port.disk().exists(outputDirectory())) {
        outputLog = openOutputLog();
      }
      base = snapshots.base();
      if (base != null && base.outputs() > 0 && base.outputs() > outputLog().lastSequence()) {
        closeOutputGap(base);
      }
    } catch (RuntimeException | Error e) {
      CloseHelper.quietCloseAll(outputLog, opened, journal);
      throw e;
    }
    health.onCorruption(null); // an earlier launch may have raised the notice in the same log
  }

  /**
   * Handles an output log that ends before the snapshot's last output. If replay cannot recreate
   * the missing outputs, only another node can supply them, so the gap counts as corruption.
   */
  private void closeOutputGap(SnapshotFile snapshot) {
    long last = outputLog().lastSequence();
    try {
      snapshots.rebuildOutputs(outputLog(), snapshot);
    } catch (SnapshotException e) {
      String kept = last == 0 ? "" : ". The earlier outputs are kept in " + setOutputsAside();
      missingOutputs =
          new JournalException(
              outputDirectory()
                  + " ends at output "
                  + last
                  + ", but the snapshot "
                  + snapshot.path()
                  + " was taken after output "
                  + snapshot.outputs()
                  + ", and "
                  + e.getMessage()
                  + kept,
              e);
    }
  }

  /** A log cannot have a hole, so the node continues in a new log, and keeps the old one (R3). */
  private Path setOutputsAside() {
    Path kept = port.setAside(outputDirectory(), List.of());
    outputLog().close();
    outputLog = openOutputLog();
    return kept;
  }

  /** Returns the output log, which is created on the first call if it does not exist. */
  SegmentedJournal outputLog() {
    if (outputLog == null) {
      outputLog = openOutputLog();
    }
    return outputLog;
  }

  /** Returns the journal, and the output log if there is one. Thread-safe. */
  List<SegmentedJournal> logs() {
    SegmentedJournal outputs = outputLog;
    return outputs == null ? List.of(journal) : List.of(journal, outputs);
  }

  /** Returns the position at which the output log begins. Thread-safe. */
  long firstOutput() {
    SegmentedJournal outputs = outputLog;
    return outputs == null ? 1 : outputs.firstSequence();
  }

  private SegmentedJournal openOutputLog() {
    return port.openOutputLog(outputDirectory());
  }

  private Path outputDirectory() {
    return plan.directory().resolve(OUTPUTS_NAME);
  }

  /**
   * Returns the corruption that any reader has found in the current files, or null. Also updates
   * the related notice. Call this on the sequencing thread.
   */
  public @Nullable RuntimeException corruption() {
    RuntimeException found = journal.corruption();
    if (found == null && outputLog != null) {
      found = outputLog.corruption();
    }
    if (found == null) {
      found = snapshots.corruption();
    }
    if (found == null) {
      found = missingOutputs;
    }
    if ((found == null) != (reported == null)) {
      reported = found;
      health.onCorruption(found);
    }
    return found;
  }

  public SegmentedJournal journal() {
    return journal;
  }

  /** Returns whether the journal has records beyond the snapshot from which the node starts. */
  public boolean hasRecordsToReplay() {
    return journal.lastSequence() > (base == null ? 0 : base.sequence());
  }

  /**
   * Returns the last record of the longest history that this node has set aside, or the start
   * (S10).
   */
  public Position abandonedEnd() {
    return port.longestSetAside();
  }

  public NodeSnapshots snapshots() {
    return snapshots;
  }

  public NodeDigests digests() {
    return digests;
  }

  /** Restores the snapshot to start from, if there is one, and prepares the replay's check. */
  public void restore(Node node) {
    caches = port.heap().newCacheMemory();
    node.replicated().cacheAnswersIn(caches::allocate);
    if (base != null) {
      node.startFrom(base);
      plan.log().event("restored", "sequence", base.sequence(), "snapshot", base.path().toString());
    }
    digests.start(node, () -> snapshots.store.onReplayAccepted(base));
  }

  @Override
  public void close() {
    CloseHelper.closeAll(outputLog, snapshots, journal, caches);
  }

  private final class OutputLogs implements CatchUpFiles.Logs {
    @Override
    public Journal own() {
      return outputLog();
    }

    @Override
    public SegmentedJournal open(Path directory) {
      return port.openOutputLog(directory);
    }
  }
}
