package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.state.TimerHeap.Timer;
import java.util.ArrayDeque;
import java.util.Comparator;
import org.agrona.collections.Long2ObjectHashMap;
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
  private final Long2ObjectHashMap<Timer> pending = new Long2ObjectHashMap<>();
  private final ArrayDeque<Timer> free = new ArrayDeque<>();

  /** The pending timers that {@link #pollDue} has not reported yet. */
  private final TimerHeap armed = new TimerHeap();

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
    Timer timer = pending.get(correlationId);
    if (timer == null) {
      timer = free.isEmpty() ? new Timer() : free.pop();
      timer.correlationId = correlationId;
      pending.put(correlationId, timer);
    } else {
      armed.remove(timer);
    }
    timer.deadlineNs = deadlineNs;
    armed.add(timer);
  }

  /** Cancels a timer. Returns true if it was pending. */
  public boolean cancel(long correlationId) {
    Timer timer = pending.remove(correlationId);
    if (timer == null) {
      return false;
    }
    armed.remove(timer);
    free.push(timer);
    return true;
  }

  /**
   * Removes a timer if it has expired in replicated time, and returns whether it should fire. A
   * timer that was postponed while its TIMER record was in flight stays pending.
   */
  boolean fire(long correlationId, long nowNs) {
    Timer timer = pending.get(correlationId);
    if (timer != null && timer.deadlineNs > nowNs) {
      if (!armed.contains(timer)) {
        armed.add(timer);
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
    Timer first = armed.first();
    while (count < limit
        && first != null
        && first.deadlineNs <= nowNs
        && handler.onDue(first.correlationId, first.deadlineNs)) {
      armed.remove(first);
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
    for (Timer timer : pending.values()) {
      if (!armed.contains(timer)) {
        armed.add(timer);
      }
    }
  }

  /** Returns the number of pending timers. */
  public int size() {
    return pending.size();
  }

  /** Visits the correlation id and deadline of each pending timer, in ascending order of id. */
  void forEachSorted(LongLongConsumer visitor) {
    pending.values().stream()
        .sorted(Comparator.comparingLong(timer -> timer.correlationId))
        .forEach(timer -> visitor.accept(timer.correlationId, timer.deadlineNs));
  }

  void clear() {
    pending.clear();
    armed.clear();
  }
}
