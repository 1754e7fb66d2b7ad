package io.hotpair.journal;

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
final class SegmentTailer implements AutoCloseable {
  private final Path segment;
  private final int maxRecordLength;
  private final ChronicleQueue queue;
  private final ExcerptTailer tailer;
  private final PageReleaser pageReleaser = new PageReleaser();
  private final UnsafeBuffer source = new UnsafeBuffer(0, 0);
  private long position;

  SegmentTailer(Path segment) {
    this.segment = segment;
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
  }

  /**
   * Positions the tailer before an entry, and opens the data file if necessary. Returns false if
   * the entry does not exist.
   */
  boolean seek(long entry) {
    boolean isThere = false;
    try {
      isThere = tailer.moveToIndex(SegmentQueues.index(entry));
      return isThere;
    } finally {
      if (!isThere) {
        removeGhost();
      }
    }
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

  /**
   * Copies the next entry to the start of a buffer. Returns the entry's length, or -1 if there is
   * no entry.
   */
  int read(UnsafeBuffer frame) {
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
