package io.hotpair.engine.backup;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.BaselineFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.status.NodePosition;
import io.hotpair.engine.kernel.state.Baseline;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.NodeFiles;
import io.hotpair.journal.manifest.BackupManifest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A running node as seen at one moment, from outside its process. */
final class SourceNode {
  /** A node that lacks the space, or no longer has a file open, never writes it again. */
  private static final long REWRITE_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

  private final Settings settings;
  private final Function<Path, Optional<NodePosition>> positions;
  private final Path directory;
  private final NodeFiles files;
  private final NodePosition position;
  private final JournalReader journal;

  /** A snapshot that stays readable even if the node deletes it. */
  record PinnedSnapshot(SnapshotStore.Entry entry, FileChannel channel) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      channel.close();
    }
  }

  SourceNode(Settings settings, Function<Path, Optional<NodePosition>> positions)
      throws IOException {
    this.settings = settings;
    this.positions = positions;
    directory = directoryOf(settings);
    // In this order: the position belongs to this opening of the directory, and the journal is
    // listed after every truncation that preceded the position.
    try {
      files = NodeFiles.read(directory);
    } catch (NoSuchFileException e) {
      throw notRunning();
    }
    position =
        positions.apply(directory).filter(it -> it.applied() > 0).orElseThrow(this::notRunning);
    journal = JournalReader.open(directory);
    if (journal.lastSequence() < position.applied()) {
      throw restarted();
    }
  }

  static Path directoryOf(Settings settings) {
    return Path.of(settings.get(Setting.DIR)).toAbsolutePath().normalize();
  }

  private BackupException notRunning() {
    return BackupException.retriable(
        "No node or observer that has applied a record is running with the directory "
            + directory
            + " (hotpair.dir), so nothing was backed up. Start it, or use the"
            + " settings of one that is running on this host.",
        null);
  }

  long applied() {
    return position.applied();
  }

  long outputs() {
    return position.outputs();
  }

  @Nullable Instant currentAt() {
    return position.currentAt();
  }

  JournalReader journal() {
    return journal;
  }

  Baseline baseline() {
    return BaselineFile.read(new SnapshotStore(directory));
  }

  BackupManifest.Source identity() {
    return new BackupManifest.Source(
        journal.clusterName(), files.clusterId(), files.registerId(), journal.nodeId());
  }

  /** Opens the output log as it is now; null if the service has no outputs. */
  @Nullable JournalReader openOutputs() {
    Path outputs = directory.resolve(NodeFiles.OUTPUTS);
    return Files.isDirectory(outputs) ? JournalReader.open(outputs) : null;
  }

  /** Returns whether the node has pruned a record since this object was created. */
  boolean hasPruned(long sequence) {
    return JournalReader.open(directory).firstSequence() > sequence;
  }

  /**
   * Waits until the directory has every segment that the node has not pruned, and returns whether a
   * log then begins earlier than it did. Only the node can tell a deletion from pruning.
   */
  boolean regainsSegments(long firstOutput, Throttle throttle) {
    if (journal.firstSequence() <= position.firstRecord()
        && firstOutput <= position.firstOutput()) {
      return false;
    }
    long startNs = System.nanoTime();
    while (true) {
      throttle.throwIfCancelled();
      long listedRecord = JournalReader.open(directory).firstSequence();
      JournalReader outputs = openOutputs();
      long listedOutput = outputs == null ? firstOutput : outputs.firstSequence();
      NodePosition now = positions.apply(directory).orElseThrow(this::notRunning); // this pauses
      if ((listedRecord <= now.firstRecord() && listedOutput <= now.firstOutput())
          || System.nanoTime() - startNs >= REWRITE_TIMEOUT_NS) {
        return listedRecord < journal.firstSequence() || listedOutput < firstOutput;
      }
    }
  }

  /**
   * Opens the node's journal archive. Returns null unless the archive has every record from the
   * given sequence number to the start of the node's journal.
   */
  @Nullable JournalReader archiveFrom(long sequence) {
    String configured = settings.get(Setting.RETENTION_ARCHIVE_DIR);
    if (configured.isEmpty()) {
      return null;
    }
    String name = URLEncoder.encode(journal.clusterName(), StandardCharsets.UTF_8);
    Path own = Path.of(configured, name + "-node-" + journal.nodeId());
    long last = journal.firstSequence() - 1;
    try {
      JournalReader archive = JournalReader.open(Files.exists(own) ? own : Path.of(configured));
      boolean isUsable =
          archive.clusterName().equals(journal.clusterName())
              && archive.nodeId() == journal.nodeId()
              && archive.firstSequence() <= sequence
              && archive.epochs().upTo(last).isSameAs(journal.epochs().upTo(last));
      return isUsable ? archive : null;
    } catch (JournalException e) {
      return null; // nothing is archived yet; the caller reports the gap
    }
  }

  /**
   * Returns the node's committed snapshots, newest first. A snapshot is omitted if there is a gap
   * between the snapshot and the start of the journal.
   */
  List<SnapshotStore.Entry> snapshots() {
    return new SnapshotStore(directory)
        .list().stream()
            .filter(entry -> entry.sequence() <= position.applied())
            .filter(entry -> entry.sequence() + 1 >= journal.firstSequence())
            .toList();
  }

  /**
   * Opens a snapshot, so that it stays readable if the node deletes it. Returns null if the
   * snapshot is already deleted.
   */
  static @Nullable PinnedSnapshot pin(SnapshotStore.Entry entry) throws IOException {
    try {
      return new PinnedSnapshot(entry, FileChannel.open(entry.path()));
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /**
   * Throws an exception if the node has restarted since this object was created. A restarted node
   * may have replaced records, for example after a forced promotion.
   */
  void requireNotRestarted() throws IOException {
    if (!NodeFiles.read(directory).opening().equals(files.opening())) {
      throw restarted();
    }
  }

  private BackupException restarted() {
    return BackupException.retriable(
        "The node in "
            + directory
            + " was restarted during the backup. Earlier backups are unchanged. Run the backup"
            + " again.",
        null);
  }
}
