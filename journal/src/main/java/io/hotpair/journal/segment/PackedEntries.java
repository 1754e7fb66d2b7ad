package io.hotpair.journal.segment;

import io.hotpair.journal.record.RecordCheck;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.wire.DocumentContext;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds the entry that holds a record in a segment. An entry may be a pack of several records, so
 * its number cannot be computed from a record's position. Not thread-safe.
 */
final class PackedEntries {
  /** The result of {@link #peek} after the last entry. */
  static final long END = Long.MAX_VALUE;

  /** The result of {@link #peek} for an entry that is corrupt or torn. */
  static final long UNKNOWN = -1;

  private final ExcerptTailer tailer;
  private final EntryBounds bounds;
  private final long firstSequence;
  private final int maxRecordLength;
  private final UnsafeBuffer source = new UnsafeBuffer(0, 0);
  private final EntryReader peeked = new EntryReader();

  /**
   * The first position in each of the entries that were last scanned, which start at entry {@link
   * #scannedFrom}. A lagging subscriber's search seeks backwards in small steps.
   */
  private final LongArrayList scanned = new LongArrayList();

  private long scannedFrom;

  PackedEntries(ExcerptTailer tailer, long firstSequence, int maxRecordLength) {
    this.tailer = tailer;
    bounds = new EntryBounds(tailer);
    this.firstSequence = firstSequence;
    this.maxRecordLength = maxRecordLength;
  }

  /**
   * Moves the tailer before the entry that holds a record. If a corrupt entry hides the record, the
   * tailer moves before that entry. Returns false if the segment ends before the record.
   */
  boolean seek(long sequence) {
    if (scanned.isEmpty()
        || sequence < scanned.getLong(0)
        || sequence >= scanned.getLong(scanned.size() - 1)) {
      scan(indexedEntryFor(sequence), sequence);
    }
    int at = scanned.size() - 1;
    while (at >= 0 && (scanned.getLong(at) == UNKNOWN || scanned.getLong(at) > sequence)) {
      at--;
    }
    if (at < 0) {
      return moveTo(scannedFrom);
    }
    long entry = scannedFrom + at;
    return moveTo(entry) && (peek() + peeked.remaining() > sequence || moveTo(entry + 1));
  }

  /** Returns the last entry in Chronicle's index that starts at or before a record. */
  private long indexedEntryFor(long sequence) {
    long low = 0;
    long high = (sequence - firstSequence) / SegmentQueues.INDEX_SPACING;
    while (low < high) {
      long middle = (low + high + 1) >>> 1;
      long first = moveTo(middle * SegmentQueues.INDEX_SPACING) ? peek() : END;
      if (first != UNKNOWN && first <= sequence) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low * SegmentQueues.INDEX_SPACING;
  }

  /** Scans from an entry to the first entry that starts after a record. */
  private void scan(long fromEntry, long sequence) {
    scanned.clear();
    scannedFrom = fromEntry;
    long first = moveTo(fromEntry) ? look(false) : END;
    while (first != END) {
      scanned.addLong(first);
      first = first > sequence ? END : look(false);
    }
  }

  boolean moveTo(long entry) {
    if (!bounds.contains(entry)) {
      return false;
    }
    long at = bounds.lastIndexed(entry);
    boolean isThere = tailer.moveToIndex(SegmentQueues.index(at));
    for (; isThere && at < entry; at++) {
      isThere = look(false) != END;
    }
    return isThere;
  }

  /**
   * Returns the sequence number of the first record in the next entry, without moving the tailer.
   */
  long peek() {
    return look(true);
  }

  private long look(boolean isStaying) {
    peeked.clear();
    if (!bounds.contains(SegmentQueues.entry(tailer.index()))) {
      return END;
    }
    try (DocumentContext entry = tailer.readingDocument()) {
      if (!entry.isPresent()) {
        return END;
      }
      if (isStaying) {
        entry.rollbackOnClose();
      }
      Bytes<?> bytes = entry.wire().bytes();
      if (bytes.readRemaining() > maxRecordLength) {
        entry.rollbackOnClose(); // a corrupt length hides all later entries
        return END;
      }
      int length = (int) bytes.readRemaining();
      source.wrap(bytes.addressForRead(bytes.readPosition()), length);
      // A torn write after the segment's end must not mislead a search.
      return peeked.load(source, 0, length) == RecordCheck.OK ? peeked.firstSequence() : UNKNOWN;
    }
  }
}
