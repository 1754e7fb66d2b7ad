package io.hotpair.engine.kernel.state;

import java.util.Arrays;
import org.agrona.collections.Hashing;

/**
 * A hash table from a key to a row of longs, for state that can have millions of entries. Agrona's
 * maps rehash everything at once, which takes longer than the failure-detection timeout. This table
 * splits one bucket for each new row (Litwin's linear hashing), and has no objects for the garbage
 * collector to trace.
 *
 * <p>A row keeps its number until it is removed. The table allocates only when its size reaches a
 * new peak. Not thread-safe.
 */
final class LongTable {
  /** The row of an absent key. All its columns are 0, and must stay so. */
  static final int NONE = 0;

  private static final int KEY = -2;

  /** The next row in the same bucket, or the next free row. */
  private static final int NEXT = -1;

  private final int columns;
  private final PagedLongs cells = new PagedLongs();
  private final PagedLongs buckets = new PagedLongs();
  private int bucketCount = 1;
  private int lastRow;
  private int firstFree;
  private int size;

  LongTable(int columns) {
    this.columns = columns;
    cells.ensureLength(cellOf(NONE, columns));
  }

  /** Returns a key's row, or {@link #NONE}. */
  int find(long key) {
    int row = (int) buckets.get(bucketOf(key));
    while (row != NONE && key(row) != key) {
      row = next(row);
    }
    return row;
  }

  /** Adds a key that is absent, and returns its row. The row's columns are 0. */
  int add(long key) {
    if (size == bucketCount) {
      split();
    }
    int row = firstFree;
    if (row == NONE) {
      cells.ensureLength(cellOf(lastRow + 1, columns));
      row = ++lastRow;
    } else {
      firstFree = next(row);
    }
    for (int column = 0; column < columns; column++) {
      set(row, column, 0);
    }
    set(row, KEY, key);
    link(row);
    size++;
    return row;
  }

  void remove(int row) {
    int bucket = bucketOf(key(row));
    int before = (int) buckets.get(bucket);
    if (before == row) {
      buckets.set(bucket, next(row));
    } else {
      while (next(before) != row) {
        before = next(before);
      }
      set(before, NEXT, next(row));
    }
    set(row, NEXT, firstFree);
    firstFree = row;
    size--;
  }

  /** Adds a bucket, which takes about half of the rows of one older bucket. */
  private void split() {
    buckets.ensureLength(bucketCount + 1L);
    int older = bucketCount - Integer.highestOneBit(bucketCount);
    int row = (int) buckets.get(older);
    buckets.set(older, NONE);
    buckets.set(bucketCount++, NONE);
    while (row != NONE) {
      int following = next(row);
      link(row);
      row = following;
    }
  }

  private void link(int row) {
    int bucket = bucketOf(key(row));
    set(row, NEXT, buckets.get(bucket));
    buckets.set(bucket, row);
  }

  private int bucketOf(long key) {
    int half = Integer.highestOneBit(bucketCount);
    int bucket = Hashing.hash(key) & (2 * half - 1);
    return bucket < bucketCount ? bucket : bucket - half;
  }

  private int next(int row) {
    return (int) get(row, NEXT);
  }

  long key(int row) {
    return get(row, KEY);
  }

  long get(int row, int column) {
    return cells.get(cellOf(row, column));
  }

  void set(int row, int column, long value) {
    assert row != NONE : "the row of absent keys stays empty";
    cells.set(cellOf(row, column), value);
  }

  private long cellOf(int row, int column) {
    return (long) row * (columns - KEY) + column - KEY;
  }

  int size() {
    return size;
  }

  /** Returns all keys in ascending order. */
  long[] sortedKeys() {
    long[] keys = new long[size];
    int count = 0;
    for (int bucket = 0; bucket < bucketCount; bucket++) {
      for (int row = (int) buckets.get(bucket); row != NONE; row = next(row)) {
        keys[count++] = key(row);
      }
    }
    Arrays.sort(keys);
    return keys;
  }

  /** Removes all rows, and keeps the memory. */
  void clear() {
    bucketCount = 1;
    buckets.set(0, NONE);
    lastRow = 0;
    firstFree = NONE;
    size = 0;
  }
}
