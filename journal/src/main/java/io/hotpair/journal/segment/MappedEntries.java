package io.hotpair.journal.segment;

import static io.hotpair.journal.segment.SegmentQueues.INDEX_SLOTS;

import io.hotpair.journal.disk.FileMapping;
import net.openhft.chronicle.wire.Wires;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds the entries in the mapping of a segment's data file. Not thread-safe.
 *
 * <p>A file's pages and its length reach the disk in any order. After a power failure, Chronicle's
 * index or an entry's length word may therefore point past the end of the file. Reading there can
 * crash the JVM, so every position is checked.
 *
 * <p>The index consists of arrays of file positions, each at the end of a metadata entry. The root
 * follows the file's header and points to the leaves, which point to every 1024th entry.
 */
final class MappedEntries {
  static final long NONE = -1;

  /** An array's values follow its capacity and its number of used slots. */
  private static final int ARRAY_HEADER_BYTES = 2 * Long.BYTES;

  private final FileMapping file;
  private final UnsafeBuffer window = new UnsafeBuffer(0, 0);

  MappedEntries(FileMapping file) {
    this.file = file;
  }

  /** Returns the first complete data entry at or after a position, or NONE. */
  long dataFrom(long position) {
    for (long at = position, end = endOf(at); end != NONE; at = end, end = endOf(at)) {
      if (Wires.isData(wordAt(at))) {
        return at;
      }
    }
    return NONE;
  }

  /** Returns the end of the entry at a position, or NONE unless it is complete and in the file. */
  long endOf(long at) {
    if (at < 0 || at % Integer.BYTES != 0 || at > file.length() - Integer.BYTES) {
      return NONE;
    }
    int word = wordAt(at);
    long end = at + Integer.BYTES + BitUtil.align(Wires.lengthOf(word), Integer.BYTES);
    return Wires.isReady(word) && end <= file.length() ? end : NONE;
  }

  /** Returns the bytes of a complete entry. They are valid until the next call of any method. */
  DirectBuffer contentOf(long at) {
    return wrap(at + Integer.BYTES, Wires.lengthOf(wordAt(at)));
  }

  /** Returns the data entry to which a slot of the index points, or NONE. */
  long indexed(long slot) {
    long leaf = valueOf(endOf(0), slot / INDEX_SLOTS);
    long entry = valueOf(leaf, slot % INDEX_SLOTS);
    return entry > 0 ? dataFrom(entry) : NONE;
  }

  /** Returns a value of the array in the entry at a position, or NONE. */
  private long valueOf(long at, long index) {
    long values = endOf(at) - (long) INDEX_SLOTS * Long.BYTES;
    long header = values - ARRAY_HEADER_BYTES;
    boolean isArray = at > 0 && header > at && longAt(header) == INDEX_SLOTS;
    return isArray && index < INDEX_SLOTS ? longAt(values + index * Long.BYTES) : NONE;
  }

  private int wordAt(long at) {
    return wrap(at, Integer.BYTES).getIntVolatile(0);
  }

  private long longAt(long at) {
    return wrap(at, Long.BYTES).getLong(0);
  }

  private UnsafeBuffer wrap(long at, int length) {
    window.wrap(file.address() + at, length);
    return window;
  }
}
