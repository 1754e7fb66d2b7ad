package io.hotpair.engine.internal.session;

import io.hotpair.engine.internal.session.TimerHeap.Timer;
import java.util.ArrayDeque;
import java.util.Comparator;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongLongConsumer;

/**
 * The pending timers, replicated: they are scheduled by the service while it applies a record, and
 * go when a TIMER record is applied. Only the primary asks which are due, and gets them in the
 * order of their deadlines. Apply thread only; allocates only until it has room for as many timers
 * as were ever pending at once.
 */
public final class TimerTable {
  private final Long2ObjectHashMap<Timer> pending = new Long2ObjectHashMap<>();
  private final ArrayDeque<Timer> free = new ArrayDeque<>();

  /** The pending ones that were not handed over as due. */
  private final TimerHeap armed = new TimerHeap();

  @FunctionalInterface
  public interface DueHandler {
    /**
     * A timer is due, by replicated time. Returns false if it cannot be sequenced now; it is handed
     * over again.
     */
    boolean onDue(long correlationId, long deadlineNs);
  }

  /** Schedules a timer for a replicated time, or moves it. */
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

  /** Takes a timer away. Returns true if it was pending. */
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
   * Takes a timer away if it is due by replicated time; returns whether it fires. One that was
   * moved on while its record was under way stays.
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
   * Hands over the timers that are due by replicated time: by deadline, those of one deadline by
   * correlation id. One that was handed over is not again until {@link #rearm}.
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
   * Makes every pending timer due again: after a promotion what an older primary sequenced may be
   * lost.
   */
  public void rearm() {
    for (Timer timer : pending.values()) {
      if (!armed.contains(timer)) {
        armed.add(timer);
      }
    }
  }

  /** How many timers are pending. */
  public int size() {
    return pending.size();
  }

  /** Visits correlation id and deadline of the pending timers, in ascending order of the ids. */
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
