package io.hotpair.engine.orderbook;

/** A block of adjacent price levels in a {@link PriceLadder}, sorted by ascending key. */
final class LadderBlock {
  static final int CAPACITY = 64;

  final long[] keys = new long[CAPACITY];
  final int[] levels = new int[CAPACITY];
  int size;

  /**
   * Returns the slot of the greatest key that is less than or equal to {@code key}, or -1 if there
   * is none.
   */
  int floor(long key) {
    return floor(keys, size, key);
  }

  /** Searches sorted keys with conditional moves, because a branch would be mispredicted. */
  static int floor(long[] sorted, int count, long key) {
    int low = -1;
    for (int left = count + 1; left > 1; left -= left >>> 1) {
      int middle = low + (left >>> 1);
      low = sorted[middle] <= key ? middle : low;
    }
    return low;
  }

  void insert(int slot, long key, int level) {
    System.arraycopy(keys, slot, keys, slot + 1, size - slot);
    System.arraycopy(levels, slot, levels, slot + 1, size - slot);
    keys[slot] = key;
    levels[slot] = level;
    size++;
  }

  void remove(int slot) {
    size--;
    System.arraycopy(keys, slot + 1, keys, slot, size - slot);
    System.arraycopy(levels, slot + 1, levels, slot, size - slot);
  }

  /** Moves the entries from {@code slot} onward to the end of another block. */
  void moveTail(int slot, LadderBlock target) {
    int count = size - slot;
    System.arraycopy(keys, slot, target.keys, target.size, count);
    System.arraycopy(levels, slot, target.levels, target.size, count);
    target.size += count;
    size = slot;
  }
}
