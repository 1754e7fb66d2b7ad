package io.hotpair.engine.orderbook;

import io.hotpair.engine.orderbook.sbe.Side;
import java.util.Arrays;

/**
 * The sorted price levels on one side of one symbol. The levels are stored in blocks of up to 64,
 * with a sorted directory of the blocks. A change therefore moves at most one block's worth of
 * entries. The directory changes only when a block splits, empties or merges. Most orders arrive
 * near the best price, which is the last entry of the last block.
 *
 * <p>Levels are sorted by a key that increases toward the best price. The key is the price for
 * bids, and the negated price for asks.
 */
final class PriceLadder {
  /** The cursor value after the worst level. */
  static final long END = -1;

  /**
   * The initial directory size, which fits a few hundred levels. The directory doubles when needed.
   */
  private static final int INITIAL_BLOCKS = 16;

  private static final int MERGE_BELOW = LadderBlock.CAPACITY / 4;
  private static final int MERGED_MAX = LadderBlock.CAPACITY / 2;

  private final LadderBlockPool pool;
  private final boolean buys;
  private LadderBlock[] blocks = new LadderBlock[INITIAL_BLOCKS];
  private long[] firstKeys = new long[INITIAL_BLOCKS];
  private int blockCount;

  // The last price that was found or changed, and its level. An operation asks for it repeatedly.
  private long lastPrice;
  private int lastLevel = Levels.NONE;

  PriceLadder(Side side, LadderBlockPool pool) {
    this.buys = side == Side.BUY;
    this.pool = pool;
  }

  /** Returns the level with the best price, or {@link Levels#NONE}. */
  int best() {
    if (blockCount == 0) {
      return Levels.NONE;
    }
    LadderBlock last = blocks[blockCount - 1];
    return last.levels[last.size - 1];
  }

  /** Returns whether an opposite order with the given limit price would match the best level. */
  boolean isReachedBy(long price) {
    if (blockCount == 0) {
      return false;
    }
    LadderBlock last = blocks[blockCount - 1];
    return last.keys[last.size - 1] >= key(price);
  }

  /** Returns the level at a price, or {@link Levels#NONE}. */
  int find(long price) {
    if (price != lastPrice) {
      remember(price, search(price));
    }
    return lastLevel;
  }

  private void remember(long price, int level) {
    lastPrice = price;
    lastLevel = level;
  }

  private int search(long price) {
    if (blockCount == 0) {
      return Levels.NONE;
    }
    long key = key(price);
    LadderBlock block = blocks[blockOf(key)];
    int slot = block.floor(key);
    return slot >= 0 && block.keys[slot] == key ? block.levels[slot] : Levels.NONE;
  }

  /** Adds a level. The ladder must not already have a level at this price. */
  void insert(long price, int level) {
    remember(price, level);
    if (blockCount == 0) {
      insertBlock(0, pool.take());
    }
    long key = key(price);
    int index = blockOf(key);
    LadderBlock block = blocks[index];
    if (block.size == LadderBlock.CAPACITY) {
      LadderBlock upper = pool.take();
      block.moveTail(LadderBlock.CAPACITY / 2, upper);
      insertBlock(index + 1, upper);
      if (key >= upper.keys[0]) {
        index++;
        block = upper;
      }
    }
    block.insert(block.floor(key) + 1, key, level);
    firstKeys[index] = block.keys[0];
  }

  /** Removes the level at a price. The level must exist. */
  void remove(long price) {
    remember(price, Levels.NONE);
    long key = key(price);
    int index = blockOf(key);
    LadderBlock block = blocks[index];
    block.remove(block.floor(key));
    if (block.size == 0) {
      removeBlock(index);
      return;
    }
    firstKeys[index] = block.keys[0];
    if (block.size < MERGE_BELOW) {
      if (index > 0 && blocks[index - 1].size + block.size <= MERGED_MAX) {
        mergeWithNext(index - 1);
      } else if (index + 1 < blockCount && blocks[index + 1].size + block.size <= MERGED_MAX) {
        mergeWithNext(index);
      }
    }
  }

  /**
   * Returns a cursor at the best level, or {@link #END}. Any change to the ladder invalidates
   * cursors.
   */
  long first() {
    return blockCount == 0 ? END : cursor(blockCount - 1, blocks[blockCount - 1].size - 1);
  }

  /** Returns a cursor at the best level that is worse than a positive price, or {@link #END}. */
  long after(long price) {
    if (blockCount == 0) {
      return END;
    }
    long key = key(price) - 1;
    int index = blockOf(key);
    int slot = blocks[index].floor(key);
    return slot < 0 ? END : cursor(index, slot);
  }

  /** Returns a cursor at the next worse level, or {@link #END}. */
  long next(long cursor) {
    int index = (int) (cursor >> 32);
    int slot = (int) cursor;
    if (slot > 0) {
      return cursor - 1;
    }
    return index == 0 ? END : cursor(index - 1, blocks[index - 1].size - 1);
  }

  int levelAt(long cursor) {
    return blocks[(int) (cursor >> 32)].levels[(int) cursor];
  }

  private static long cursor(int index, int slot) {
    return (long) index << 32 | slot;
  }

  private long key(long price) {
    return buys ? price : -price;
  }

  /**
   * Returns the index of the block for a key: the last block whose first key is not greater, or
   * else block 0.
   */
  private int blockOf(long key) {
    int last = blockCount - 1;
    return key >= firstKeys[last] ? last : Math.max(0, LadderBlock.floor(firstKeys, last, key));
  }

  private void insertBlock(int index, LadderBlock block) {
    if (blockCount == blocks.length) {
      blocks = Arrays.copyOf(blocks, blockCount << 1);
      firstKeys = Arrays.copyOf(firstKeys, blockCount << 1);
    }
    System.arraycopy(blocks, index, blocks, index + 1, blockCount - index);
    System.arraycopy(firstKeys, index, firstKeys, index + 1, blockCount - index);
    blocks[index] = block;
    firstKeys[index] = block.keys[0];
    blockCount++;
  }

  private void removeBlock(int index) {
    pool.give(blocks[index]);
    blockCount--;
    System.arraycopy(blocks, index + 1, blocks, index, blockCount - index);
    System.arraycopy(firstKeys, index + 1, firstKeys, index, blockCount - index);
    blocks[blockCount] = null;
  }

  private void mergeWithNext(int index) {
    blocks[index + 1].moveTail(0, blocks[index]);
    removeBlock(index + 1);
  }
}
