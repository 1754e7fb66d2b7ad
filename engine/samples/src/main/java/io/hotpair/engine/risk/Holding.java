package io.hotpair.engine.risk;

import io.hotpair.engine.orderbook.Hash;

/** An account's position and open order quantities in one symbol. */
final class Holding {
  /**
   * The maximum absolute position, which keeps sums with open orders and limits from overflowing.
   */
  private static final long POSITION_BOUND = 1L << 61;

  /** Distinguishes the hashes of positions from the other hashes in the digest. */
  private static final long HASH_SEED = 0x706f736974696f6eL;

  private final long account;
  private final int symbolId;
  private long position;
  private long openBuys;
  private long openSells;
  private long hash;

  Holding(long account, int symbolId) {
    this.account = account;
    this.symbolId = symbolId;
  }

  long account() {
    return account;
  }

  int symbolId() {
    return symbolId;
  }

  long position() {
    return position;
  }

  long openBuys() {
    return openBuys;
  }

  long openSells() {
    return openSells;
  }

  /**
   * Returns a hash of the position, or 0 if the position is zero. Open orders are hashed
   * separately.
   */
  long hash() {
    return hash;
  }

  /**
   * Returns the quantity that can still be ordered within the position limit. The result may be
   * negative.
   */
  long room(boolean isBuy, long maxPosition) {
    return isBuy ? maxPosition - position - openBuys : maxPosition + position - openSells;
  }

  void open(boolean isBuy, long quantity) {
    if (isBuy) {
      openBuys += quantity;
    } else {
      openSells += quantity;
    }
  }

  /**
   * Applies a trade, clamping the position to its bound. Only orders that bypassed the risk check
   * can reach the bound.
   */
  void trade(boolean isBuy, long quantity) {
    long most = Math.min(quantity, 2 * POSITION_BOUND);
    long next = isBuy ? position + most : position - most;
    position = Math.max(-POSITION_BOUND, Math.min(POSITION_BOUND, next));
    hash = 0;
    if (position != 0) {
      hash = Hash.combine(Hash.combine(Hash.combine(HASH_SEED, account), symbolId), position);
    }
  }
}
