package io.hotpair.journal.segment;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.record.RecordFlyweight;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads and verifies the records of one segment, up to its truncation point. It distinguishes
 * corruption from the end of the journal by the same rules as {@link Recovery}. It never writes.
 * Not thread-safe.
 */
public final class SegmentWalk implements AutoCloseable {
  private final Path path;
  private final SegmentId segment;
  private final long end;
  private final SegmentHeader header;
  private final EpochTable epochs;
  private final SegmentScanner scanner;
  private final long forcedTo;
  private long sequence;
  private String tail = "";

  /**
   * Opens a segment.
   *
   * @param end the last sequence number that the segment holds, or Long.MAX_VALUE for the journal's
   *     last segment.
   */
  public SegmentWalk(Path path, SegmentId segment, long end) throws IOException {
    this.path = path;
    this.segment = segment;
    this.end = end;
    header = SegmentHeader.read(path);
    epochs = header.epochs().copy();
    if (epochs.lastEpoch() != segment.epoch()) {
      throw new JournalException(
          path
              + ": its epoch table ends with epoch "
              + epochs.lastEpoch()
              + ", which does not match its name");
    }
    // Read the mark before the records, because a running node keeps raising it.
    forcedTo = ForcedMark.read(path);
    scanner = new SegmentScanner(SegmentQueues.dataFile(path), segment.firstSequence());
  }

  /**
   * Moves to the next record.
   *
   * @return false after the last record. A later call may find a newly appended record.
   * @throws JournalException if a record that must be intact is corrupt.
   */
  public boolean next() throws IOException {
    tail = "";
    if (scanner.nextSequence() > end) {
      return false;
    }
    if (scanner.nextOfLive(epochs)) {
      sequence = scanner.nextSequence() - 1;
      return true;
    }
    checkEnd();
    return false;
  }

  private void checkEnd() throws IOException {
    if (scanner.nextSequence() <= forcedTo) {
      throw damaged("it was fsynced; " + why(), null);
    }
    boolean isLast = end == Long.MAX_VALUE;
    if (!isLast && !mayHaveLostItsEnd()) {
      throw damaged(why(), null);
    }
    if (!isLast || scanner.isRecordAfterHole()) {
      if (!WriteErrors.mayHaveLeftHoles(path, header)) {
        throw damaged(why() + ", with intact records after it", null);
      }
      tail = "a power failure or a lost write left a hole, and the records after it are ignored";
    } else if (scanner.check() != RecordCheck.OK) {
      tail = "an incompletely written record (" + scanner.check() + ") is ignored";
    }
  }

  /** A roll does not wait for an fsync, so the next segment can reach the disk first. */
  private boolean mayHaveLostItsEnd() throws IOException {
    SegmentStore store = new SegmentStore(path.toAbsolutePath().getParent().getParent());
    return WriteErrors.mayHaveLeftHoles(path, header)
        && Recovery.lastForced(store, store.list()) < scanner.nextSequence();
  }

  /** Returns whether the journal ends at a hole in this segment, although other segments follow. */
  public boolean hasLostItsEnd() {
    return end != Long.MAX_VALUE && !tail.isEmpty();
  }

  private String why() {
    String check =
        scanner.check() == RecordCheck.OK ? "it is not there" : scanner.check().toString();
    return check + " at byte " + scanner.position();
  }

  /** Counts the truncated records that are still in the file, up to the first corrupt record. */
  public long countCut() throws IOException {
    EpochTable rest = epochs.copy();
    long count = 0;
    while (scanner.next(rest)) {
      count++;
    }
    return count;
  }

  /** Checks that this segment's epoch table matches the preceding records. */
  public void requireEpochs(EpochTable before) {
    if (!before.isSameAs(epochs)) {
      throw new JournalException(
          path + ": its epoch table does not match the preceding records. Restore the segment");
    }
  }

  public JournalException damaged(String how, Throwable cause) {
    return JournalException.ofDamage(scanner.nextSequence(), path, how, cause);
  }

  public RecordFlyweight record() {
    return scanner.record();
  }

  public RecordFields fields() {
    return scanner.fields();
  }

  public SegmentId segment() {
    return segment;
  }

  /**
   * Returns the epochs of all records up to {@link #sequence()}, including those in earlier
   * segments.
   */
  public EpochTable epochs() {
    return epochs;
  }

  /** Returns the sequence number of the current record, or 0 before the first record. */
  public long sequence() {
    return sequence;
  }

  public long nextSequence() {
    return scanner.nextSequence();
  }

  public long position() {
    return scanner.position();
  }

  /** Describes any ignored data after the last record. Returns an empty string if there is none. */
  public String tail() {
    return tail;
  }

  @Override
  public void close() throws IOException {
    scanner.close();
  }
}
