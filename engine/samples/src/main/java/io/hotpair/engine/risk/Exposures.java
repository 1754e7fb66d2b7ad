package io.hotpair.engine.risk;

import java.util.Collection;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The entire replicated state of the risk service: limits, positions and open orders. All changes
 * go through this class, which updates the digest incrementally.
 */
final class Exposures {
  private final Long2ObjectHashMap<Account> accounts = new Long2ObjectHashMap<>();

  /** The open orders by id. An order with a pending replace is also stored under its new id. */
  private final Long2ObjectHashMap<OpenOrder> orders = new Long2ObjectHashMap<>();

  private OpenOrder free;

  /** The sum of the hashes of all parts, which does not depend on the order of the updates. */
  private long digest;

  long digest() {
    return digest;
  }

  Collection<Account> accounts() {
    return accounts.values();
  }

  /** Returns the open orders. An order with a pending replace may appear twice. */
  Collection<OpenOrder> orders() {
    return orders.values();
  }

  /** Returns an account. Creating it on first use does not change the visible state. */
  Account account(long id) {
    return accounts.computeIfAbsent(id, Account::new);
  }

  /**
   * Returns an account for reading. For an unknown id, returns an empty account without storing it.
   */
  Account peek(long id) {
    Account account = accounts.get(id);
    return account == null ? new Account(id) : account;
  }

  /** Returns whether an open order or a pending replace uses this id. */
  boolean isTaken(long orderId) {
    return orders.containsKey(orderId);
  }

  /** Returns the open order whose current id is {@code orderId}, or null. */
  OpenOrder order(long orderId) {
    OpenOrder order = orders.get(orderId);
    return order != null && order.id() == orderId ? order : null;
  }

  void limits(long id, long maxPosition, long maxOpenValue) {
    Account account = account(id);
    digest -= account.hash();
    account.limits(maxPosition, maxOpenValue);
    digest += account.hash();
  }

  void trade(long id, int symbolId, boolean isBuy, long quantity) {
    Holding holding = account(id).holding(symbolId);
    digest -= holding.hash();
    holding.trade(isBuy, quantity);
    digest += holding.hash();
  }

  OpenOrder open(
      long orderId, Account account, int symbolId, boolean isBuy, long price, long quantity) {
    OpenOrder order = free == null ? new OpenOrder() : free;
    free = order.next;
    order.next = null;
    order.begin(orderId, account, account.holding(symbolId), isBuy, price, quantity);
    orders.put(orderId, order);
    digest += order.count();
    return order;
  }

  /** Records a replace request that has been forwarded to the matching component. */
  void replace(OpenOrder order, long nextId, long price, long quantity) {
    digest -= order.discount();
    order.next(nextId, price, quantity);
    orders.put(nextId, order);
    digest += order.count();
  }

  /** Completes a pending replace that the matching component has accepted. */
  void replaced(OpenOrder order) {
    digest -= order.discount();
    if (order.nextId() != order.id()) {
      orders.remove(order.id());
    }
    order.becomeNext();
    digest += order.count();
  }

  /** Discards a pending replace that the matching component has rejected. */
  void notReplaced(OpenOrder order) {
    digest -= order.discount();
    if (order.nextId() != order.id()) {
      orders.remove(order.nextId());
    }
    order.forgetNext();
    settle(order);
  }

  void remaining(OpenOrder order, long quantity) {
    digest -= order.discount();
    order.remaining(quantity);
    settle(order);
  }

  private void settle(OpenOrder order) {
    if (order.isDone()) {
      orders.remove(order.id());
      order.next = free;
      free = order;
    } else {
      digest += order.count();
    }
  }
}
