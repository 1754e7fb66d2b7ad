package io.hotpair.engine.kernel.state;

/**
 * A binary heap of the rows of a table of timers, ordered by deadline and then by correlation id.
 * The order is the same on every node and after a restore. Each row stores its index, so that
 * removal stays cheap with millions of timers. A row is in at most one heap at a time.
 */
final class TimerHeap {
  /** A column of the table. Remove a row from its heap before changing its deadline. */
  static final int DEADLINE = 0;

  private static final int INDEX = 1;
  static final int COLUMNS = 2;

  private final LongTable timers;
  private final PagedLongs rows = new PagedLongs();
  private int size;

  TimerHeap(LongTable timers) {
    this.timers = timers;
  }

  /** Returns the row of the earliest timer, or {@link LongTable#NONE} if the heap is empty. */
  int first() {
    return size == 0 ? LongTable.NONE : rowAt(0);
  }

  /** Adds a row, which must not be in a heap already. */
  void add(int row) {
    rows.ensureLength(size + 1L);
    siftUp(size++, row);
  }

  /** Removes a row, and returns whether it was in this heap. */
  boolean remove(int row) {
    int index = indexOf(row);
    if (index >= size || rowAt(index) != row) {
      return false;
    }
    int last = rowAt(--size);
    if (last != row) {
      siftDown(index, last);
      siftUp(indexOf(last), last);
    }
    return true;
  }

  private void siftUp(int from, int row) {
    int index = from;
    while (index > 0 && isBefore(row, rowAt((index - 1) / 2))) {
      put(index, rowAt((index - 1) / 2));
      index = (index - 1) / 2;
    }
    put(index, row);
  }

  private void siftDown(int from, int row) {
    int index = from;
    int child = earlierChild(index);
    while (child < size && isBefore(rowAt(child), row)) {
      put(index, rowAt(child));
      index = child;
      child = earlierChild(index);
    }
    put(index, row);
  }

  private int earlierChild(int index) {
    int left = 2 * index + 1;
    return left + 1 < size && isBefore(rowAt(left + 1), rowAt(left)) ? left + 1 : left;
  }

  private boolean isBefore(int row, int other) {
    long deadlineNs = timers.get(row, DEADLINE);
    long otherNs = timers.get(other, DEADLINE);
    return deadlineNs == otherNs ? timers.key(row) < timers.key(other) : deadlineNs < otherNs;
  }

  private int rowAt(int index) {
    return (int) rows.get(index);
  }

  private int indexOf(int row) {
    return (int) timers.get(row, INDEX);
  }

  private void put(int index, int row) {
    rows.set(index, row);
    timers.set(row, INDEX, index);
  }

  void clear() {
    size = 0;
  }
}
