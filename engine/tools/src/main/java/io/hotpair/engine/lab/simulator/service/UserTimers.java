package io.hotpair.engine.lab.simulator.service;

import io.hotpair.engine.service.ServiceContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.agrona.collections.LongLongConsumer;

/**
 * The pending timers of a user's service. The node holds only the earliest one, so a service with
 * many timers does not count against the {@link io.hotpair.engine.lab.simulator.scripts.SizeLimits}
 * of the node's tables.
 */
final class UserTimers {
  /** The id of the node's timer. The simulator's own service never uses this id. */
  static final long ID = Long.MAX_VALUE;

  private record Timer(long id, long deadlineNs) {}

  private final ServiceContext node;
  private final Map<Long, Timer> byId = new HashMap<>();
  private final NavigableSet<Timer> inOrder =
      new TreeSet<>(Comparator.comparingLong(Timer::deadlineNs).thenComparingLong(Timer::id));

  UserTimers(ServiceContext node) {
    this.node = node;
  }

  void schedule(long id, long deadlineNs) {
    cancel(id);
    restore(id, deadlineNs);
    if (inOrder.first().id() == id) {
      node.scheduleTimer(ID, deadlineNs);
    }
  }

  boolean cancel(long id) {
    Timer timer = byId.remove(id);
    if (timer == null) {
      return false;
    }
    inOrder.remove(timer);
    if (inOrder.lower(timer) == null) {
      scheduleEarliest();
    }
    return true;
  }

  /** Handles the node's timer. Removes the earliest timer if it is due, and returns its id. */
  OptionalLong fire(long nowNs) {
    Timer first = inOrder.first();
    if (first.deadlineNs() > nowNs) {
      scheduleEarliest(); // under rules version 1, a postponed timer can fire early
      return OptionalLong.empty();
    }
    cancel(first.id());
    return OptionalLong.of(first.id());
  }

  private void scheduleEarliest() {
    if (inOrder.isEmpty()) {
      node.cancelTimer(ID);
    } else {
      node.scheduleTimer(ID, inOrder.first().deadlineNs());
    }
  }

  /** Visits the id and the deadline of each timer. */
  void forEach(LongLongConsumer visitor) {
    inOrder.forEach(timer -> visitor.accept(timer.id(), timer.deadlineNs()));
  }

  /** Forgets all timers before a snapshot is read. The node restores its own timer. */
  void clear() {
    byId.clear();
    inOrder.clear();
  }

  /** Adds a timer without changing the node's timer. */
  void restore(long id, long deadlineNs) {
    Timer timer = new Timer(id, deadlineNs);
    byId.put(id, timer);
    inOrder.add(timer);
  }
}
