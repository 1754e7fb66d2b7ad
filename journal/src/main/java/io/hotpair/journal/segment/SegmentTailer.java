package io.hotpair.journal.segment;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.PageReleaser;
import io.hotpair.journal.record.RecordCheck;
import java.io.IOException;
import java.nio.file.Path;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads one segment and copies out each record. The tailer has its own mappings, so no other thread
 * can unmap the memory that it reads. Not thread-safe.
 */
public final class SegmentTailer implements AutoCloseable {
  private static final int INITIAL_FRAME_BYTES = 4096;

  private final Path segment;
  private final int maxRecordLength;
  private final ChronicleQueue queue;
  private final ExcerptTailer tailer;
  private final PageReleaser pageReleaser = new PageReleaser();
  private final UnsafeBuffer source = new UnsafeBuffer(0, 0);
  private final long firstSequence;
  private final PackedEntries entries;

  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[INITIAL_FRAME_BYTES]);
  private final EntryReader records = new EntryReader();
  private boolean hasPacks;

  /** The record of the last seek. A pack may have earlier records, which are then skipped. */
  private long wanted;

  private long position;

  SegmentTailer(Path segment, long firstSequence) {
    this.segment = segment;
    this.firstSequence = firstSequence;
    int blockBytes = SegmentHeader.read(segment).blockBytes();
    maxRecordLength = SegmentQueues.maxRecordLength(blockBytes);
    queue = SegmentQueues.readOnly(segment, blockBytes);
    try {
      tailer = queue.createTailer();
    } catch (Throwable e) {
      CloseHelper.quietClose(queue);
      throw e;
    }
    tailer.singleThreadedCheckDisabled(true);
    entries = new PackedEntries(tailer, firstSequence, maxRecordLength);
  }

  /**
   * Positions the tailer before a record, and opens the data file if necessary. Returns false if
   * the record does not exist.
   */
  boolean seek(long sequence) {
    wanted = sequence;
    records.clear();
    boolean isThere = false;
    try {
      isThere = hasPacks ? entries.seek(sequence) : seekUnlessPacked(sequence);
      return isThere;
    } finally {
      if (!isThere) {
        removeGhost();
      }
    }
  }

  /** Assumes one entry for each record, and searches only if that fails. */
  private boolean seekUnlessPacked(long sequence) {
    return (entries.moveTo(sequence - firstSequence) && entries.peek() == sequence)
        || entries.seek(sequence);
  }

  /**
   * Removes the empty file that Chronicle creates if the node deleted the segment just before it
   * was opened.
   */
  private void removeGhost() {
    try {
      GhostSegment.remove(segment);
    } catch (IOException e) {
      throw new JournalException(segment + " cannot be read: " + e, e);
    }
  }

  /** Moves to the next record. Returns the result of verifying it, or null if there is none. */
  RecordCheck next() {
    if (records.remaining() == 0) {
      int length = readEntry();
      if (length < 0) {
        return null;
      }
      RecordCheck check = records.load(frame, 0, length);
      if (check != RecordCheck.OK) {
        return check;
      }
      hasPacks |= records.remaining() > 1;
      records.skipTo(wanted);
    }
    return records.next() ? RecordCheck.OK : RecordCheck.WRONG_LENGTH;
  }

  /** Returns the reader of the current record, which stays valid after {@link #close}. */
  EntryReader current() {
    return records;
  }

  private int readEntry() {
    try (DocumentContext entry = tailer.readingDocument()) {
      if (!entry.isPresent()) {
        return -1;
      }
      Bytes<?> bytes = entry.wire().bytes();
      position = bytes.readPosition() - Integer.BYTES;
      int length = (int) bytes.readRemaining();
      // No checksum covers the length, and the copy below reads raw memory.
      if (length > maxRecordLength) {
        throw new IllegalStateException(
            "the entry at byte " + position + " states a length of " + length + " bytes");
      }
      if (length > frame.capacity()) {
        frame.wrap(new byte[BitUtil.findNextPositivePowerOfTwo(length)]);
      }
      source.wrap(bytes.addressForRead(bytes.readPosition()), length);
      source.getBytes(0, frame.byteArray(), 0, length);
      pageReleaser.leave(bytes.bytesStore(), bytes.readPosition());
      return length;
    }
  }

  /** Returns the file position of the last entry that was read, starting at its length word. */
  long position() {
    return position;
  }

  @Override
  public void close() {
    CloseHelper.closeAll(tailer::close, queue::close);
  }
}
