package io.hotpair.journal.segment;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Determines the contents of a journal directory after a shutdown or a crash, without modifying the
 * directory. Recovery verifies every record that is not known to be fsynced. For the fsynced
 * records, it checks that the last record of each recent segment exists.
 */
public final class Recovery {
  /** A segment with fewer fsynced records than this is verified in full, because that is fast. */
  private static final int FEW = 1 << 16;

  /** Checking all of a long history would slow each start. A cursor finds any damage there. */
  private static final int FSYNCED_SEGMENTS_TO_CHECK = 64;

  private final SegmentMap segments;
  private EpochTable epochs = new EpochTable();
  private long lastSequence;
  private long forced;
  private boolean holeAtEnd;

  private Recovery(SegmentMap segments) {
    this.segments = segments;
  }

  /**
   * Finds the last record. A running node may append meanwhile, which only moves the end further.
   *
   * @param segments the result of {@link SegmentStore#list}.
   * @throws JournalException if a record that must be intact is corrupt.
   */
  public static Recovery of(SegmentStore store, SegmentMap segments) throws IOException {
    Recovery recovery = new Recovery(segments);
    recovery.forced = lastForced(store, segments);
    for (SegmentId segment : recovery.recent()) {
      if (!recovery.checkSegment(store.path(segment), segment)) {
        break;
      }
    }
    return recovery;
  }

  /** Returns the last record that is known to be fsynced. All earlier records are fsynced too. */
  public static long lastForced(SegmentStore store, SegmentMap segments) throws IOException {
    long last = 0;
    for (SegmentId segment : segments.effective().reversed()) {
      if (segments.end(segment) <= last) {
        break;
      }
      last = Math.max(last, Math.min(ForcedMark.read(store.path(segment)), segments.end(segment)));
    }
    return last;
  }

  /** Checks a segment. Returns false if the journal ends in this segment. */
  private boolean checkSegment(Path path, SegmentId segment) throws IOException {
    long end = segments.end(segment);
    if (end != Long.MAX_VALUE && ForcedMark.read(path) >= end) {
      requireRecord(path, segment, end);
      return true;
    }
    return scan(path, segment, end);
  }

  private static void requireRecord(Path path, SegmentId segment, long sequence) {
    try (ForcedPart part = new ForcedPart(path, segment.firstSequence())) {
      part.positionOf(sequence);
    } catch (JournalException e) {
      throw e;
    } catch (Exception | AssertionError | InternalError e) {
      throw JournalException.ofDamage(sequence, path, e.toString(), e);
    }
  }

  /**
   * Verifies the records after the fsync mark, in a segment that is the last or was not fully
   * fsynced.
   */
  private boolean scan(Path path, SegmentId segment, long end) throws IOException {
    SegmentHeader header = SegmentHeader.read(path);
    try (SegmentScanner scanner = scanner(path, segment, Math.min(ForcedMark.read(path), end))) {
      while (scanner.nextSequence() <= end && scanner.nextOfLive(epochs)) {
        // the scanner adds each record to the epoch table
      }
      lastSequence = scanner.nextSequence() - 1;
      if (lastSequence == end) {
        return true;
      }
      if (scanner.nextSequence() <= forced) {
        String how =
            scanner.check() == RecordCheck.OK ? "it is missing" : scanner.check().toString();
        throw JournalException.ofDamage(
            scanner.nextSequence(), path, "it was fsynced, " + how, null);
      }
      if (end != Long.MAX_VALUE || scanner.isRecordAfterHole()) {
        requireLossOfPower(path, header, scanner);
        holeAtEnd = true;
      }
    }
    return false;
  }

  /**
   * Opens a scanner. If many records are known to be fsynced, the scan starts at the last of them.
   */
  private SegmentScanner scanner(Path path, SegmentId segment, long sure) throws IOException {
    long first = segment.firstSequence();
    Path data = SegmentQueues.dataFile(path);
    if (sure - first >= FEW) {
      epochs = SegmentHeader.read(path).epochs();
      try (ForcedPart part = new ForcedPart(path, first)) {
        part.addTo(epochs, sure - 1);
        return new SegmentScanner(data, sure, part.positionOf(sure));
      } catch (Exception | AssertionError | InternalError e) {
        // Fall back to a full scan, which reports the corrupt record precisely.
      }
    }
    epochs = SegmentHeader.read(path).epochs();
    return new SegmentScanner(data, first);
  }

  /*
   * Writes to a mapped file survive a process crash. Only a reboot or a failed write can leave a
   * hole before intact records, and only after the last fsynced record.
   */
  private static void requireLossOfPower(Path path, SegmentHeader header, SegmentScanner scanner) {
    if (!WriteErrors.mayHaveLeftHoles(path, header)) {
      throw JournalException.ofDamage(
          scanner.nextSequence(),
          path,
          scanner.check() + " at byte " + scanner.position() + ", with intact records after it",
          null);
    }
  }

  public SegmentMap segments() {
    return segments;
  }

  /** Returns the segments that were checked, which include all that may lack an fsync. */
  public List<SegmentId> recent() {
    List<SegmentId> all = segments.effective();
    int fsynced = segments.segmentsUpTo(forced).size();
    return all.subList(Math.max(0, fsynced - FSYNCED_SEGMENTS_TO_CHECK), all.size());
  }

  /** Returns the epochs of all records that were found. */
  public EpochTable epochs() {
    return epochs;
  }

  /** Returns the sequence number of the last record, or 0 if there is none. */
  public long lastSequence() {
    return lastSequence;
  }

  /** Returns whether records were discarded because they follow a hole from a power failure. */
  public boolean holeAtEnd() {
    return holeAtEnd;
  }
}
