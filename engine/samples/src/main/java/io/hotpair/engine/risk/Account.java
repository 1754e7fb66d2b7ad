package io.hotpair.engine.risk;

import io.hotpair.engine.orderbook.Hash;
import io.hotpair.engine.risk.sbe.Reason;
import java.util.Collection;
import org.agrona.collections.Int2ObjectHashMap;

/** An account's limits and holdings. */
final class Account {
  /** Distinguishes the hashes of limits from the other hashes in the digest. */
  private static final long HASH_SEED = 0x6c696d697473L;

  private final long id;
  private final Int2ObjectHashMap<Holding> holdings = new Int2ObjectHashMap<>();
  private long maxPosition = RiskService.DEFAULT_MAX_POSITION;
  private long maxOpenValue = RiskService.DEFAULT_MAX_OPEN_VALUE;
  private long openValue;

  Account(long id) {
    this.id = id;
  }

  long id() {
    return id;
  }

  long maxPosition() {
    return maxPosition;
  }

  long maxOpenValue() {
    return maxOpenValue;
  }

  long openValue() {
    return openValue;
  }

  Collection<Holding> holdings() {
    return holdings.values();
  }

  /**
   * Returns the holding in a symbol. Creating it on first use does not change the visible state.
   */
  Holding holding(int symbolId) {
    Holding holding = holdings.get(symbolId);
    if (holding == null) {
      holding = new Holding(id, symbolId);
      holdings.put(symbolId, holding);
    }
    return holding;
  }

  /**
   * Returns a holding for reading. For an unknown symbol, returns an empty holding without storing
   * it.
   */
  Holding peek(int symbolId) {
    Holding holding = holdings.get(symbolId);
    return holding == null ? new Holding(id, symbolId) : holding;
  }

  void limits(long position, long value) {
    maxPosition = position;
    maxOpenValue = value;
  }

  boolean hasDefaultLimits() {
    return maxPosition == RiskService.DEFAULT_MAX_POSITION
        && maxOpenValue == RiskService.DEFAULT_MAX_OPEN_VALUE;
  }

  /** Returns a hash of the limits, or 0 for the default limits. */
  long hash() {
    return hasDefaultLimits()
        ? 0
        : Hash.combine(Hash.combine(Hash.combine(HASH_SEED, id), maxPosition), maxOpenValue);
  }

  void open(long value) {
    openValue += value;
  }

  /**
   * Checks a new order against the limits. Returns {@code NONE} if the order is allowed.
   *
   * @param price the limit price, or 0 for a market order, to which only the position limit applies
   */
  Reason check(Holding holding, boolean isBuy, long price, long quantity) {
    if (quantity > holding.room(isBuy, maxPosition)) {
      return Reason.POSITION_LIMIT;
    }
    return price > 0 && quantity > (maxOpenValue - openValue) / price
        ? Reason.VALUE_LIMIT
        : Reason.NONE;
  }
}
