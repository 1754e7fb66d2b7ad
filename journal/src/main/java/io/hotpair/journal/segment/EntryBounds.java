package io.hotpair.journal.segment;

import static io.hotpair.journal.segment.SegmentQueues.INDEX_SLOTS;
import static io.hotpair.journal.segment.SegmentQueues.INDEX_SPACING;

import io.hotpair.journal.disk.ChronicleStart;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.ExcerptContext;
import net.openhft.chronicle.wire.Wires;
import org.agrona.BitUtil;

/**
 * Determines which entries lie within a segment's data file. Not thread-safe.
 *
 * <p>A file's pages and its length reach the disk in any order. After a power failure, Chronicle's
 * index or an entry's length word may therefore point past the end of the file. Chronicle follows
 * both without a check, and reading a mapping there can crash the JVM.
 *
 * <p>The index consists of arrays of file positions, each at the end of a metadata entry. The root
 * follows the file's header and points to the leaves, which point to every 1024th entry.
 */
final class EntryBounds {
  static {
    ChronicleStart.ensure();
  }

  private static final long NONE = -1;
  private static final long ENTRIES_PER_LEAF = (long) INDEX_SLOTS * INDEX_SPACING;

  /** An array's values follow its capacity and its number of used slots. */
  private static final int ARRAY_HEADER_BYTES = 2 * Long.BYTES;

  private final ExcerptTailer tailer;
  private final ExcerptContext context;
  private long fileLength;

  /** The number of entries that are known to lie within the file. */
  private long count;

  /** The file position after those entries. */
  private long position;

  EntryBounds(ExcerptTailer tailer) {
    this.tailer = tailer;
    context = (ExcerptContext) tailer;
  }

  /** Returns whether an entry ends within the file. The entry may still be torn or missing. */
  boolean contains(long entry) {
    if (entry >= count && (context.wireForIndex() != null || tailer.moveToCycle(0))) {
      long nextSlot = entry / INDEX_SPACING + 1;
      jumpTowards(nextSlot);
      walkTowards(nextSlot * INDEX_SPACING);
    }
    return entry < count;
  }

  /** Returns the last entry, up to the given one, whose leaf of the index has not been lost. */
  long lastIndexed(long entry) {
    long leaf = entry / ENTRIES_PER_LEAF;
    while (leaf > 0 && leafValues(leaf) == NONE) {
      leaf--;
    }
    return Math.min(entry, (leaf + 1) * ENTRIES_PER_LEAF - 1);
  }

  /** Advances to the last slot of the index, up to the given one, that points into the file. */
  private void jumpTowards(long lastSlot) {
    // A corrupt FORCED file can name an entry far beyond what any index holds.
    long slot = Math.min(lastSlot, (long) INDEX_SLOTS * INDEX_SLOTS - 1);
    while (slot * INDEX_SPACING > count) {
      long firstSlot = slot - slot % INDEX_SLOTS;
      long values = leafValues(slot / INDEX_SLOTS);
      for (; values != NONE && slot >= firstSlot && slot * INDEX_SPACING > count; slot--) {
        long target = bytes().readVolatileLong(values + (slot - firstSlot) * Long.BYTES);
        if (target > position && endOf(target) != NONE) {
          count = slot * INDEX_SPACING;
          position = target;
          return;
        }
      }
      slot = firstSlot - 1;
    }
  }

  private void walkTowards(long wantedCount) {
    for (long end = endOf(position); end != NONE && count < wantedCount; end = endOf(position)) {
      count += Wires.isData(bytes().readVolatileInt(position)) ? 1 : 0;
      position = end;
    }
  }

  private long leafValues(long leaf) {
    long root = leaf < INDEX_SLOTS ? arrayValues(endOf(0)) : NONE;
    return root == NONE ? NONE : arrayValues(bytes().readVolatileLong(root + leaf * Long.BYTES));
  }

  /** Returns the position of the first value of the array in the entry at a position, or NONE. */
  private long arrayValues(long at) {
    long values = endOf(at) - (long) INDEX_SLOTS * Long.BYTES;
    long header = values - ARRAY_HEADER_BYTES;
    return at > 0 && header > at && bytes().readVolatileLong(header) == INDEX_SLOTS ? values : NONE;
  }

  /** Returns the end of the entry at a position, or NONE unless it is complete and in the file. */
  private long endOf(long at) {
    if (at < 0 || at % Integer.BYTES != 0 || !isInFile(at, Integer.BYTES)) {
      return NONE;
    }
    int word = bytes().readVolatileInt(at);
    int length = Integer.BYTES + BitUtil.align(Wires.lengthOf(word), Integer.BYTES);
    return Wires.isReady(word) && isInFile(at, length) ? at + length : NONE;
  }

  private boolean isInFile(long at, int length) {
    if (at > fileLength - length) {
      fileLength = bytes().realCapacity(); // the active segment grows
    }
    return at <= fileLength - length;
  }

  private Bytes<?> bytes() {
    return context.wireForIndex().bytes();
  }
}
