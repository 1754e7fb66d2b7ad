package io.hotpair.journal;

import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.segment.ForcedMark;
import io.hotpair.journal.segment.SegmentHeader;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentQueues;
import io.hotpair.journal.segment.SegmentScanner;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** Does to a journal or an output log what a power failure or a bad disk would do. */
public final class DiskDamage {
  private final SegmentStore store;

  public DiskDamage(Path journal) {
    store = new SegmentStore(journal);
  }

  /** Returns the last fsynced record. The journal may be open. */
  public long fsynced() throws IOException {
    SegmentMap segments = store.list();
    long last = segments.firstSequence() - 1;
    for (SegmentId segment : segments.effective()) {
      last = Math.max(last, Math.min(ForcedMark.read(store.path(segment)), segments.end(segment)));
    }
    // A snapshot can leave the mark inside a batch, but the whole entry was fsynced.
    while (continuesBatch(last + 1)) {
      last++;
    }
    return last;
  }

  /** Erases the later records of a closed journal, as if they had never reached the disk. */
  public void loseAfter(long fsynced) throws IOException {
    SegmentMap segments = store.list();
    for (SegmentId segment : segments.effective()) {
      Path path = store.path(segment);
      Path header = path.resolve(SegmentHeader.FILE_NAME);
      Files.writeString(header, Files.readString(header).replaceFirst("boot=.*", "boot=earlier"));
      if (segments.end(segment) > fsynced) {
        try (RandomAccessFile file = open(segment)) {
          long length = file.length();
          file.setLength(endOf(segment, fsynced));
          file.setLength(length);
        }
        ForcedMark.create(path);
        try (ForcedMark mark = ForcedMark.open(path)) {
          mark.raise(fsynced);
        }
      }
    }
  }

  /** Flips a bit in the entry that holds an fsynced record of a closed journal. */
  public void corrupt(long sequence) throws IOException {
    long last = sequence;
    while (continuesBatch(last + 1)) {
      last++;
    }
    SegmentId segment = store.list().holding(last);
    long position = endOf(segment, last) - Integer.BYTES; // before any padding
    try (RandomAccessFile file = open(segment)) {
      file.seek(position);
      int value = file.read();
      file.seek(position);
      file.write(value ^ 1);
    }
  }

  public boolean isInLastSegment(long sequence) throws IOException {
    return sequence >= store.list().last().firstSequence();
  }

  /** Returns the file position after a record, or that of the segment's first record if later. */
  private long endOf(SegmentId segment, long sequence) throws IOException {
    Path path = store.path(segment);
    boolean isBefore = sequence < segment.firstSequence();
    // A scanner that expects another sequence passes Chronicle's headers, and stops at the record.
    try (SegmentScanner scanner =
        new SegmentScanner(SegmentQueues.dataFile(path), isBefore ? 0 : segment.firstSequence())) {
      EpochTable epochs = SegmentHeader.read(path).epochs();
      while (scanner.nextSequence() <= sequence && scanner.next(epochs)) {
        // Only the position matters.
      }
      return scanner.position();
    }
  }

  private RandomAccessFile open(SegmentId segment) throws IOException {
    return new RandomAccessFile(SegmentQueues.dataFile(store.path(segment)).toFile(), "rw");
  }

  /** Returns whether a record shares its entry with the record before it. */
  public boolean continuesBatch(long sequence) throws IOException {
    SegmentId segment = store.list().holding(sequence);
    // A scanner's position moves only at the end of an entry.
    return sequence > segment.firstSequence()
        && endOf(segment, sequence - 1) == endOf(segment, sequence - 2);
  }
}
