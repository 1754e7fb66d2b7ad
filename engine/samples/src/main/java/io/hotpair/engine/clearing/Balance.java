package io.hotpair.engine.clearing;

import io.hotpair.engine.orderbook.Hash;

/**
 * An account's cash balance, or its position in one symbol. The value is a 128-bit integer, because
 * price times quantity needs up to 126 bits.
 */
final class Balance {
  /** The symbol id that marks a cash balance. */
  static final int MONEY = -1;

  private final long account;
  private final int symbolId;
  private long high;
  private long low;
  private long hash;

  Balance(long account, int symbolId) {
    this.account = account;
    this.symbolId = symbolId;
  }

  long account() {
    return account;
  }

  int symbolId() {
    return symbolId;
  }

  /** Returns the upper 64 bits, which carry the sign. */
  long high() {
    return high;
  }

  /** Returns the lower 64 bits, which are unsigned. */
  long low() {
    return low;
  }

  boolean isZero() {
    return high == 0 && low == 0;
  }

  /** Returns a hash of the account, the symbol and the value. The hash of a zero balance is 0. */
  long hash() {
    return hash;
  }

  void add(long addedHigh, long addedLow) {
    low += addedLow;
    high += addedHigh + (Long.compareUnsigned(low, addedLow) < 0 ? 1 : 0);
    rehash();
  }

  void subtract(long takenHigh, long takenLow) {
    high -= takenHigh + (Long.compareUnsigned(low, takenLow) < 0 ? 1 : 0);
    low -= takenLow;
    rehash();
  }

  private void rehash() {
    hash = isZero() ? 0 : Hash.combine(Hash.combine(Hash.combine(account, symbolId), high), low);
  }
}
