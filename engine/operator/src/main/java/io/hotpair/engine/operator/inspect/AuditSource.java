package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.status.NodePosition;
import io.hotpair.engine.replay.ReplayStart;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.manifest.BackupManifest;
import io.hotpair.journal.manifest.BackupManifests;
import io.hotpair.journal.manifest.BackupSelection;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import io.hotpair.journal.writer.SegmentArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The history that an audit reads. Its end is fixed in advance, so an audit of a busy node ends.
 *
 * @param end the last record to read.
 * @param isCommitted whether all records up to the end are known to be committed.
 * @param currentNs the time up to which no committed record is missing, or 0 if that is unknown.
 */
record AuditSource(
    Path directory, @Nullable Path archive, long end, boolean isCommitted, long currentNs) {

  static AuditSource of(Path directory, @Nullable Path archive) throws IOException {
    try (JournalScan scan = JournalScan.open(directory)) {
      if (scan.next() && scan.fields().kind() == RecordKind.OUTPUT) {
        throw new JournalException(directory + " is an output log. Give the directory above it");
      }
    }
    if (BackupManifests.isBackup(directory)) {
      BackupManifest backup = BackupSelection.of(directory).manifest();
      return new AuditSource(directory, archive, backup.lastSequence(), true, backup.untilNs());
    }
    NodePosition node = NodePosition.ofRunningNode(directory).orElse(null);
    if (node != null) {
      Instant current = node.currentAt();
      long currentNs = current == null ? 0 : Duration.between(Instant.EPOCH, current).toNanos();
      return new AuditSource(directory, archive, node.applied(), true, currentNs);
    }
    // The node may still be running, in another container. This scan reads only the last segment.
    try (JournalScan scan = JournalScan.open(directory, Long.MAX_VALUE - 1)) {
      scan.next();
      return new AuditSource(directory, archive, scan.epochs().lastSequence(), false, 0);
    } catch (JournalException e) {
      // The replay ends at this damage, and reports it if the period reaches that far.
      return new AuditSource(directory, archive, Long.MAX_VALUE, false, 0);
    }
  }

  /**
   * Returns the newest snapshot before a time, or null to start at record 1. If that time has been
   * pruned, returns the oldest snapshot that the journal continues.
   */
  @Nullable ReplayStart startFor(long sinceNs) {
    Optional<ReplayStart> start =
        sinceNs > 0 ? ReplayStart.newest(directory, archive, end, sinceNs - 1) : Optional.empty();
    if (start.isEmpty() && !hasFirstRecord()) {
      List<SnapshotStore.Entry> newestFirst = new SnapshotStore(directory).list();
      for (int i = newestFirst.size() - 1; i >= 0 && start.isEmpty(); i--) {
        start =
            ReplayStart.newest(directory, archive, newestFirst.get(i).sequence(), Long.MAX_VALUE);
      }
    }
    return start.orElse(null);
  }

  private boolean hasFirstRecord() {
    try (JournalScan journal = JournalScan.open(directory)) {
      if (journal.firstSequence() == 1 || archive == null) {
        return journal.firstSequence() == 1;
      }
      Optional<Path> own = SegmentArchive.find(archive, journal.clusterName(), journal.nodeId());
      try (JournalScan archived = JournalScan.open(own.orElse(directory))) {
        return archived.firstSequence() == 1;
      }
    }
  }
}
