package io.hotpair.engine.internal.storage;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.launch.ReplicaResources;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A node's journal, snapshots and output log. All three are opened before any state is loaded into
 * the service. If a file is corrupt, the node can therefore repair its files and open them again.
 */
public final class NodeStorage {
  static final String OUTPUTS_NAME = "outputs";

  private final ChronicleJournal journal;
  private final NodeSnapshots snapshots;
  final StorageHealth health;

  /** The snapshot to start from. */
  private final @Nullable SnapshotFile base;

  private final ReplicaSettings settings;

  private @Nullable ChronicleJournal outputLog;
  private @Nullable RuntimeException missingOutputs;
  private @Nullable RuntimeException reported;

  /**
   * Opens all of the node's files, and adds them to {@code resources} for closing. If this
   * constructor fails, no file stays open.
   */
  NodeStorage(ReplicaPlan plan, ReplicaResources resources) {
    settings = plan.settings();
    health = new StorageHealth(plan.log());

    journal =
        ChronicleJournal.open(
            settings
                .journalIn(settings.directory)
                .blockBytes(plan.profile().journalBlockBytes())
                .segmentMaxRecords(settings.all.getLong(Setting.JOURNAL_SEGMENT_RECORDS))
                .archiveDirectory(settings.snapshots.archive()));
    NodeSnapshots opened = null;
    try {
      opened = new NodeSnapshots(plan, journal, health);
      base = opened.base();
      if (Files.isDirectory(outputDirectory())) {
        outputLog = openOutputLog();
      }
    } catch (RuntimeException | Error e) {
      CloseHelper.quietCloseAll(opened, journal);
      throw e;
    }
    snapshots = opened;
    resources.add(journal);
    resources.add(snapshots);
    resources.add(() -> CloseHelper.close(outputLog));
    health.onCorruption(null); // an earlier launch may have raised the notice in the same log
    if (base != null && base.outputs() > 0 && base.outputs() > outputLog().lastSequence()) {
      closeOutputGap(base);
    }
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
    Path kept = SetAside.order(outputDirectory(), List.of());
    outputLog().close();
    outputLog = openOutputLog();
    return kept;
  }

  /** Returns the output log, which is created on the first call if it does not exist. */
  ChronicleJournal outputLog() {
    if (outputLog == null) {
      outputLog = openOutputLog();
    }
    return outputLog;
  }

  private ChronicleJournal openOutputLog() {
    return ChronicleJournal.open(
        new OutputRetention(settings.all).configure(settings.journalIn(outputDirectory())));
  }

  private Path outputDirectory() {
    return settings.directory.resolve(OUTPUTS_NAME);
  }

  /**
   * Returns the corruption that any reader has found in the current files, or null. Also updates
   * the related notice. Call this on the sequencing thread.
   */
  @Nullable RuntimeException corruption() {
    RuntimeException found = journal.corruption();
    found = found != null || outputLog == null ? found : outputLog.corruption();
    found = found != null ? found : snapshots.corruption();
    found = found != null ? found : missingOutputs;
    if ((found == null) != (reported == null)) {
      reported = found;
      health.onCorruption(found);
    }
    return found;
  }

  public ChronicleJournal journal() {
    return journal;
  }

  public NodeSnapshots snapshots() {
    return snapshots;
  }

  /** Restores the node's state from the snapshot to start from, if there is one. */
  public void restore(Node node, EventLog log) {
    if (base != null) {
      node.startFrom(base);
      log.event("restored", "sequence", base.sequence(), "snapshot", base.path().toString());
    }
  }
}
