package io.hotpair.journal.segment;

import static io.hotpair.journal.segment.MappedEntries.NONE;

import io.hotpair.journal.disk.FileMapping;
import io.hotpair.journal.disk.PageReleaser;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.record.RecordCheck;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads one segment and copies out each record. The tailer has its own mapping, so neither another
 * thread nor a deletion can take away the memory that it reads. Chronicle's tailer is not used,
 * because it needs the files' names. Not thread-safe.
 */
public final class SegmentTailer implements AutoCloseable {
  private static final int INITIAL_FRAME_BYTES = 4096;

  private final FileMapping file;
  private final MappedEntries entries;
  private final long firstSequence;
  private final PageReleaser pageReleaser = new PageReleaser();
  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[INITIAL_FRAME_BYTES]);
  private final EntryReader records = new EntryReader();
  private final EntryReader peeked = new EntryReader();

  /** The record of the last seek. A pack may have earlier records, which are then skipped. */
  private long wanted;

  private long position;
  private long nextPosition;

  /** Takes over the mapping of a data file. The tailer does not notice if the file grows. */
  public SegmentTailer(FileMapping file, long firstSequence) {
    this.file = file;
    this.firstSequence = firstSequence;
    entries = new MappedEntries(file);
  }

  /** Opens a segment by its name. */
  public static SegmentTailer open(Path segment, long firstSequence) throws IOException {
    SegmentHeader.read(segment); // refuses the format of a newer build
    Path data = SegmentQueues.dataFile(segment);
    try (RandomAccessFile file = new RandomAccessFile(data.toFile(), "r")) {
      return new SegmentTailer(FileMapping.of(file), firstSequence);
    } catch (IOException e) {
      throw Files.notExists(data) ? new NoSuchFileException(data.toString()) : e;
    }
  }

  /**
   * Positions the tailer before a record, or before a corrupt entry that hides the record. Returns
   * false if the segment ends before the record.
   */
  boolean seek(long sequence) {
    wanted = sequence;
    records.clear();
    long before = NONE;
    long at = entries.dataFrom(indexedBefore(sequence));
    while (at != NONE && !reaches(at, sequence)) {
      before = at;
      at = entries.dataFrom(entries.endOf(at));
    }
    boolean isFound = at != NONE && peeked.firstSequence() <= sequence;
    nextPosition = !isFound && before != NONE && peek(before) != RecordCheck.OK ? before : at;
    return nextPosition != NONE;
  }

  /** Returns the last intact entry in the index that starts at or before a record, or else 0. */
  private long indexedBefore(long sequence) {
    long found = 0;
    long low = 0;
    long high = (sequence - firstSequence) / SegmentQueues.INDEX_SPACING;
    // The highest slot is the right one unless the segment has packs.
    for (long slot = high; low < high; slot = (low + high + 1) >>> 1) {
      long at = entries.indexed(slot);
      if (at != NONE && peek(at) == RecordCheck.OK && peeked.firstSequence() <= sequence) {
        low = slot;
        found = at;
      } else {
        high = slot - 1;
      }
    }
    return found;
  }

  /** Returns whether an entry is intact, and ends at or after a record. */
  private boolean reaches(long at, long sequence) {
    return PackLayout.statedLastSequence(entries.contentOf(at)) >= sequence
        && peek(at) == RecordCheck.OK;
  }

  private RecordCheck peek(long at) {
    DirectBuffer content = entries.contentOf(at);
    return peeked.load(content, 0, content.capacity());
  }

  /** Moves to the next record. Returns the result of verifying it, or null if there is none. */
  @Nullable RecordCheck next() {
    if (records.remaining() == 0) {
      long at = entries.dataFrom(nextPosition);
      if (at == NONE) {
        return null;
      }
      RecordCheck check = load(at);
      if (check != RecordCheck.OK) {
        return check;
      }
      records.skipTo(wanted);
    }
    return records.next() ? RecordCheck.OK : RecordCheck.WRONG_LENGTH;
  }

  private RecordCheck load(long at) {
    position = at;
    nextPosition = entries.endOf(at);
    int length = entries.contentOf(at).capacity();
    if (length > frame.capacity()) {
      RecordCheck check = peek(at); // a corrupt length must not exhaust the heap
      if (check != RecordCheck.OK) {
        return check;
      }
      frame.wrap(new byte[BitUtil.findNextPositivePowerOfTwo(length)]);
    }
    entries.contentOf(at).getBytes(0, frame.byteArray(), 0, length);
    pageReleaser.leave(file.address(), 0, at);
    return records.load(frame, 0, length);
  }

  /** Returns the reader of the current record, which stays valid after {@link #close}. */
  EntryReader current() {
    return records;
  }

  /** Returns the file position of the last entry that was read, starting at its length word. */
  long position() {
    return position;
  }

  @Override
  public void close() {
    file.close();
  }
}
