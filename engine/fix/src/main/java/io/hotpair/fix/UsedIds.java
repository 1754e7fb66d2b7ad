package io.hotpair.fix;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The ClOrdIDs that a session has used on the current trading day, each with its order. The service
 * uses them to reject duplicates, and to report the status of a resent order. The day ends
 * according to replicated time, so it ends at the same operation on all nodes.
 */
final class UsedIds {
  /**
   * The maximum number of ids per session. It covers minutes of orders at any rate, and needs
   * little memory.
   */
  static final int MAX_IDS = 1 << 18;

  private final int maxIds;
  private Map<String, FixOrder> orders = new LinkedHashMap<>();
  private TradingDays days = TradingDays.endingAt(0);
  private long dayEndNs;
  private boolean isComplete = true;

  /** The latest TransactTime of the day's orders, or 0. It is recorded from service version 5. */
  long latestMs;

  /** The same for the last earlier day that had orders. The counterparty's clock may be ahead. */
  long latestForgottenMs;

  UsedIds(int maxIds) {
    this.maxIds = maxIds;
  }

  /** Discards all ids if the trading day has ended. */
  void at(long nowNs) {
    if (nowNs >= dayEndNs) {
      orders = new LinkedHashMap<>();
      isComplete = true;
      if (latestMs != 0) {
        latestForgottenMs = latestMs;
      }
      latestMs = 0;
      dayEndNs = days.endNs(nowNs);
    }
  }

  /** Sets the end of this and all later trading days. */
  void follow(TradingDays newest, long nowNs) {
    at(nowNs);
    days = newest;
    dayEndNs = days.endNs(nowNs);
  }

  TradingDays days() {
    return days;
  }

  /** Returns whether an order with this TransactTime may belong to an earlier trading day. */
  boolean mayBeOfEarlierDay(long transactMs) {
    return transactMs < TimeUnit.NANOSECONDS.toMillis(dayStartNs())
        || transactMs <= latestForgottenMs;
  }

  long dayStartNs() {
    return days.startNs(dayEndNs - 1);
  }

  void put(String id, FixOrder order) {
    orders.put(id, order);
    if (orders.size() > maxIds) {
      Iterator<String> oldest = orders.keySet().iterator();
      oldest.next();
      oldest.remove();
      isComplete = false;
    }
  }

  /** Returns the order for a ClOrdID, or null if the id is unused or has been evicted. */
  FixOrder get(String id) {
    return orders.get(id);
  }

  /** Records that a loss of history may have taken some of the day's ids. */
  void onLoss(long lossNs) {
    isComplete &= lossNs < dayStartNs();
  }

  /** Returns true if no id of the current trading day has been evicted or lost. */
  boolean isComplete() {
    return isComplete;
  }

  /** Returns all ids and their orders, oldest first. */
  Map<String, FixOrder> all() {
    return orders;
  }

  long dayEndNs() {
    return dayEndNs;
  }

  /** Restores the fields from a snapshot. The caller then adds the ids. */
  void restore(TradingDays restored, long endNs, boolean hasAll) {
    days = restored;
    dayEndNs = endNs;
    isComplete = hasAll;
  }
}
