package io.hotpair.engine.kernel.state;

import org.agrona.collections.LongLongConsumer;

/**
 * The pending timers, which are part of the replicated state. The service schedules a timer while
 * it applies a record, and the timer is removed when its TIMER record is applied. Only the primary
 * polls for expired timers.
 *
 * <p>The table allocates only when the number of pending timers reaches a new peak. Used only on
 * the apply thread.
 */
public final class TimerTable {
  private final LongTable pending = new LongTable(TimerHeap.COLUMNS);

  /** The pending timers that {@link #pollDue} has not reported yet. */
  private final TimerHeap armed = new TimerHeap(pending);

  /** The other pending timers. A promotion visits only these. */
  private final TimerHeap reported = new TimerHeap(pending);

  @FunctionalInterface
  public interface DueHandler {
    /**
     * Handles a timer that has expired in replicated time. Returns false if the timer cannot be
     * sequenced now, in which case the timer is reported again later.
     */
    boolean onDue(long correlationId, long deadlineNs);
  }

  /** Schedules or reschedules a timer for a deadline in replicated time. */
  public void schedule(long correlationId, long deadlineNs) {
    int row = pending.find(correlationId);
    if (row == LongTable.NONE) {
      row = pending.add(correlationId);
    } else {
      unlist(row);
    }
    pending.set(row, TimerHeap.DEADLINE, deadlineNs);
    armed.add(row);
  }

  private void unlist(int row) {
    if (!armed.remove(row)) {
      reported.remove(row);
    }
  }

  private long deadlineOf(int row) {
    return pending.get(row, TimerHeap.DEADLINE);
  }

  /** Cancels a timer. Returns true if it was pending. */
  public boolean cancel(long correlationId) {
    int row = pending.find(correlationId);
    if (row == LongTable.NONE) {
      return false;
    }
    unlist(row);
    assert pending.key(row) == correlationId : "a timer's row keeps its id";
    pending.remove(row);
    return true;
  }

  /**
   * Removes a timer if it has expired in replicated time, and returns whether it should fire. A
   * timer that was postponed while its TIMER record was in flight stays pending.
   */
  boolean fire(long correlationId, long nowNs) {
    int row = pending.find(correlationId);
    if (row != LongTable.NONE && deadlineOf(row) > nowNs) {
      if (reported.remove(row)) {
        armed.add(row);
      }
      return false;
    }
    return cancel(correlationId);
  }

  /**
   * Reports the timers that have expired in replicated time, ordered by deadline and then by
   * correlation id. Each timer is reported only once until {@link #rearm} is called.
   */
  public int pollDue(long nowNs, DueHandler handler, int limit) {
    int count = 0;
    int first = armed.first();
    while (count < limit
        && isDue(first, nowNs)
        && handler.onDue(pending.key(first), deadlineOf(first))) {
      if (armed.remove(first)) { // the handler may have cancelled the timer
        reported.add(first);
      }
      first = armed.first();
      count++;
    }
    return count;
  }

  /**
   * Makes {@link #pollDue} report expired timers again, even those that it has already reported.
   * Call this after a promotion, because the previous primary's TIMER records may be lost.
   */
  public void rearm() {
    for (int row = reported.first(); row != LongTable.NONE; row = reported.first()) {
      reported.remove(row);
      armed.add(row);
    }
  }

  /** Returns whether any pending timer has expired at a time, even one that was reported. */
  public boolean hasDue(long nowNs) {
    return isDue(armed.first(), nowNs) || isDue(reported.first(), nowNs);
  }

  private boolean isDue(int row, long nowNs) {
    return row != LongTable.NONE && deadlineOf(row) <= nowNs;
  }

  /** Returns the number of pending timers. */
  public int size() {
    return pending.size();
  }

  /** Visits the correlation id and deadline of each pending timer, in ascending order of id. */
  void forEachSorted(LongLongConsumer visitor) {
    for (long correlationId : pending.sortedKeys()) {
      visitor.accept(correlationId, deadlineOf(pending.find(correlationId)));
    }
  }

  void clear() {
    pending.clear();
    armed.clear();
    reported.clear();
  }
}
