package io.hotpair.journal;

import java.io.IOException;
import java.nio.file.Path;

/**
 * What a journal directory holds after its last process ended, however it ended. Only reads; the
 * records that were not surely forced are all verified, of the others that the last one is there.
 */
final class Recovery {
  /** Fewer are verified, forced or not: it takes no time. */
  private static final int FEW = 1 << 16;

  private final SegmentMap segments;
  private EpochTable epochs = new EpochTable();
  private long lastSequence;
  private long forced;
  private boolean holeAtEnd;

  private Recovery(SegmentMap segments) {
    this.segments = segments;
  }

  /**
   * Finds the last record. A node that appends meanwhile makes the end a later one, no damage.
   *
   * @param segments that {@link SegmentStore#list} found.
   * @throws JournalException if a record is damaged that must be whole.
   */
  static Recovery of(SegmentStore store, SegmentMap segments) throws IOException {
    Recovery recovery = new Recovery(segments);
    recovery.forced = recovery.lastForced(store);
    for (SegmentId segment : recovery.segments.effective()) {
      if (!recovery.look(store.path(segment), segment)) {
        break;
      }
    }
    return recovery;
  }

  /** The last record that was surely forced, and with it all before it. */
  private long lastForced(SegmentStore store) throws IOException {
    long last = 0;
    for (SegmentId segment : segments.effective()) {
      last = Math.max(last, Math.min(ForcedMark.read(store.path(segment)), segments.end(segment)));
    }
    return last;
  }

  /** Looks at a segment; false if the journal ends in it. */
  private boolean look(Path path, SegmentId segment) throws IOException {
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

  /** Verifies what was not surely forced of a segment that is the last, or was not to its end. */
  private boolean scan(Path path, SegmentId segment, long end) throws IOException {
    SegmentHeader header = SegmentHeader.read(path);
    try (SegmentScanner scanner = scanner(path, segment, Math.min(ForcedMark.read(path), end))) {
      while (scanner.nextSequence() <= end && scanner.nextOfLive(epochs)) {
        // the scanner takes note of each record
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
      if (end != Long.MAX_VALUE || scanner.isRecordBehind()) {
        requireLossOfPower(path, header, scanner);
        holeAtEnd = true;
      }
    }
    return false;
  }

  /** Begins with the last record that was surely forced, if there are many before it. */
  private SegmentScanner scanner(Path path, SegmentId segment, long sure) throws IOException {
    long first = segment.firstSequence();
    Path data = SegmentQueues.dataFile(path);
    if (sure - first >= FEW) {
      epochs = SegmentHeader.read(path).epochs();
      try (ForcedPart part = new ForcedPart(path, first)) {
        part.addTo(epochs, sure - 1);
        return new SegmentScanner(data, sure, part.positionOf(sure));
      } catch (Exception | AssertionError | InternalError e) {
        // To look at all from the first on says which is damaged, and how.
      }
    }
    epochs = SegmentHeader.read(path).epochs();
    return new SegmentScanner(data, first);
  }

  /*
   * Mapped writes survive a process whole. Only a host's restart, or a disk that refused writes, can
   * leave a hole before records that made it to the disk, and then only behind what was forced.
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

  SegmentMap segments() {
    return segments;
  }

  /** Epochs of all records found. */
  EpochTable epochs() {
    return epochs;
  }

  /** Last record found; 0 if there is none. */
  long lastSequence() {
    return lastSequence;
  }

  /** Whether records behind a hole, which a loss of power left, are given up. */
  boolean holeAtEnd() {
    return holeAtEnd;
  }
}
