package io.hotpair.engine.exchange;

import org.agrona.collections.LongHashSet;

/** A trader, with its current session and its open orders. */
final class Trader {
  static final long NO_SESSION = 0;

  /** Keeps one trader from filling the book, and keeps the cancellation of all its orders short. */
  static final int MAX_OPEN_ORDERS = 256;

  /**
   * The book has one space of order ids, so each trader gets its own range: trader 2 has the ids
   * from 2,000,000,000 to 2,999,999,999. No trader can then occupy or probe another's ids.
   */
  static final long IDS_PER_TRADER = 1_000_000_000;

  private final int id;
  private final LongHashSet openOrders = new LongHashSet();
  private long sessionId = NO_SESSION;

  Trader(int id) {
    this.id = id;
  }

  /** Returns the id of the trader in whose range an order id lies. That trader may not exist. */
  static long ownerOf(long orderId) {
    return orderId / IDS_PER_TRADER;
  }

  /** Returns the trader's id, which is also the owner id of its outputs and the id of its timer. */
  int id() {
    return id;
  }

  boolean owns(long orderId) {
    return ownerOf(orderId) == id;
  }

  LongHashSet openOrders() {
    return openOrders;
  }

  long sessionId() {
    return sessionId;
  }

  void sessionId(long value) {
    sessionId = value;
  }
}
