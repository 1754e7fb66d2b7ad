package io.hotpair.engine.risk;

import io.hotpair.engine.orderbook.Hash;

/**
 * An order that was forwarded to the matching component and may still trade. While a replace is
 * pending, both the old and the new order count toward the limits. Instances are pooled.
 */
final class OpenOrder {
  /** Distinguishes the hashes of orders from the other hashes in the digest. */
  private static final long HASH_SEED = 0x6f72646572L;

  private long id;
  private Account account;
  private Holding holding;
  private boolean isBuy;
  private long price;
  private long remaining;
  private long nextId;
  private long nextPrice;
  private long nextQuantity;
  private long hash;

  /** The next order in the free list. */
  OpenOrder next;

  void begin(
      long orderId, Account owner, Holding held, boolean isBuying, long limit, long quantity) {
    id = orderId;
    account = owner;
    holding = held;
    isBuy = isBuying;
    price = limit;
    remaining = quantity;
    forgetNext();
  }

  long id() {
    return id;
  }

  Account account() {
    return account;
  }

  Holding holding() {
    return holding;
  }

  boolean isBuy() {
    return isBuy;
  }

  long price() {
    return price;
  }

  long remaining() {
    return remaining;
  }

  void remaining(long quantity) {
    remaining = quantity;
  }

  boolean isBeingReplaced() {
    return nextId != 0;
  }

  long nextId() {
    return nextId;
  }

  long nextPrice() {
    return nextPrice;
  }

  long nextQuantity() {
    return nextQuantity;
  }

  void next(long orderId, long limit, long quantity) {
    nextId = orderId;
    nextPrice = limit;
    nextQuantity = quantity;
  }

  void forgetNext() {
    next(0, 0, 0);
  }

  void becomeNext() {
    id = nextId;
    price = nextPrice;
    remaining = nextQuantity;
    forgetNext();
  }

  boolean isDone() {
    return remaining == 0 && !isBeingReplaced();
  }

  /** Adds this order to the account's open quantity and value, and returns the order's hash. */
  long count() {
    holding.open(isBuy, remaining + nextQuantity);
    account.open(remaining * price + nextQuantity * nextPrice);
    hash = Hash.combine(Hash.combine(HASH_SEED, id), holding.symbolId());
    hash = Hash.combine(hash, isBuy ? 1 : 0);
    hash = Hash.combine(Hash.combine(hash, account.id()), price);
    hash = Hash.combine(hash, remaining);
    if (isBeingReplaced()) {
      hash = Hash.combine(Hash.combine(Hash.combine(hash, nextId), nextPrice), nextQuantity);
    }
    return hash;
  }

  /** Subtracts what {@link #count} added, and returns the same hash. */
  long discount() {
    holding.open(isBuy, -remaining - nextQuantity);
    account.open(-remaining * price - nextQuantity * nextPrice);
    return hash;
  }
}
