package io.hotpair.engine.orderbook;

import java.util.ArrayList;

/**
 * A pool of unused blocks, shared by all price ladders of a service. The pool is preallocated, so
 * price movements cause no allocation unless the book outgrows the pool.
 */
final class LadderBlockPool {
  private final ArrayList<LadderBlock> free;

  /** Creates a pool with the given number of blocks. */
  LadderBlockPool(int stock) {
    free = new ArrayList<>(stock);
    for (int i = 0; i < stock; i++) {
      free.add(new LadderBlock());
    }
  }

  LadderBlock take() {
    return free.isEmpty() ? new LadderBlock() : free.remove(free.size() - 1);
  }

  void give(LadderBlock block) {
    block.size = 0;
    free.add(block);
  }
}
