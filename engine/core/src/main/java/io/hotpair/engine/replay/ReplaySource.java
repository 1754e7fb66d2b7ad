package io.hotpair.engine.replay;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.scan.JournalScan;
import io.hotpair.journal.writer.SegmentArchive;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads a node's records, first from its archive if one is given, and then from its journal. */
final class ReplaySource implements AutoCloseable {
  private final Path directory;
  private final @Nullable Path archive;
  private final String clusterName;
  private final long firstSequence;
  private final SkipTable skips;
  private JournalScan scan;
  private boolean isInArchive;
  private long next;
  private long lastEpoch;
  private long finishedBytes;

  /** Opens the source at record {@code from}, or at the first available record if that is later. */
  ReplaySource(Path directory, @Nullable Path configuredArchive, long from) {
    this.directory = directory;
    scan = JournalScan.open(directory, from);
    clusterName = scan.clusterName();
    try {
      skips = scan.skips(); // the node's table covers its archived records, too
      archive =
          configuredArchive == null
              ? null
              : SegmentArchive.find(configuredArchive, clusterName, scan.nodeId()).orElse(null);
      if (archive != null && scan.firstSequence() > from) {
        switchTo(archive, from);
      }
    } catch (RuntimeException e) {
      scan.close();
      throw e;
    }
    firstSequence = scan.firstSequence();
    next = Math.max(from, firstSequence);
  }

  String clusterName() {
    return clusterName;
  }

  SkipTable skips() {
    return skips;
  }

  long firstSequence() {
    return firstSequence;
  }

  /** Moves to the next record. Returns false at the end of the node's journal. */
  boolean next() {
    if (!scan.next() && !(isInArchive && leaveArchive())) {
      return false;
    }
    next++;
    lastEpoch = scan.fields().epoch();
    return true;
  }

  private boolean leaveArchive() {
    switchTo(directory, next);
    if (scan.firstSequence() > next) {
      long journalFirst = scan.firstSequence();
      switchTo(archive, next); // a running node may have archived more meanwhile
      if (scan.next() && scan.sequence() == next) {
        return true;
      }
      throw new JournalException(
          "records "
              + next
              + " to "
              + (journalFirst - 1)
              + " are neither in the archive "
              + archive
              + " nor in "
              + directory
              + ". Use the other node's directory and archive, or a backup");
    }
    boolean isFirstOfJournal = scan.firstSequence() == next;
    boolean isFound = scan.next();
    if (isFound && isFirstOfJournal && lastEpoch != 0 && scan.epochBeforeSegment() != lastEpoch) {
      throw new JournalException(
          directory
              + " does not continue the history in the archive "
              + archive
              + ": record "
              + (next - 1)
              + " has another epoch there. Give the archive of this node");
    }
    return isFound;
  }

  private void switchTo(Path source, long from) {
    JournalScan opened = JournalScan.open(source, from);
    finishedBytes += scan.bytesRead();
    scan.close();
    scan = opened;
    isInArchive = !source.equals(directory);
  }

  RecordFields record() {
    return scan.fields();
  }

  long bytesRead() {
    return finishedBytes + scan.bytesRead();
  }

  @Override
  public void close() {
    scan.close();
  }
}
