package io.hotpair.fix;

import io.hotpair.engine.service.ServiceContext;
import java.util.Comparator;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The live orders that will expire, with a timer for the earliest. */
final class Expiries {
  private static final long TIMER = 1;

  private final TreeSet<FixOrder> orders =
      new TreeSet<>(
          Comparator.<FixOrder>comparingLong(order -> order.expiryNs)
              .thenComparingLong(order -> order.id));
  private ServiceContext context;

  void start(ServiceContext timers) {
    context = timers;
  }

  void add(FixOrder order) {
    if (order.expiryNs != 0) {
      orders.add(order);
    }
  }

  void remove(FixOrder order) {
    if (order.expiryNs != 0) {
      orders.remove(order);
    }
  }

  /** Sets the timer. A snapshot restores it, so {@link #add} does not call this method. */
  void schedule() {
    if (!orders.isEmpty()) {
      context.scheduleTimer(TIMER, orders.first().expiryNs);
    }
  }

  /** Returns the next order to expire if its time has come, otherwise null. */
  @Nullable FixOrder due(long nowNs) {
    return orders.isEmpty() || orders.first().expiryNs > nowNs ? null : orders.first();
  }

  void clear() {
    orders.clear();
  }
}
