package io.hotpair.gateway;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides which connections the gateway polls in a duty cycle, so that the cycle's cost follows the
 * traffic and not the number of connections (G3). An idle connection is polled only when its socket
 * or its client of the cluster wakes it, and for its periodic tick. Used on the gateway's thread.
 *
 * <p>Polling an idle connection costs many cache misses. A connection that is polled anyway
 * therefore takes its tick early, and a round takes only its share of the ticks.
 */
final class ConnectionQueue {
  private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The ticks within this time are taken together, so that their keep-alives share datagrams. */
  private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(10);

  /** A round may take this many ticks, however small its share is. */
  private static final int MIN_TICKS_PER_ROUND = 16;

  /**
   * How often the timers of a connection that waits for an answer run. The answer itself wakes it.
   */
  private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(2);

  /**
   * A connection's place in the queue. It exists first, because the connection's client needs it.
   */
  final class Entry {
    private @Nullable Connection connection;
    private boolean isDue;
    private boolean isWaiting;
    private long tickedNs;
    private long waitingSinceNs;
    private Entry earlier = this;
    private Entry later = this;

    void wake() {
      if (!isDue && connection != null) {
        isDue = true;
        due.add(this);
      }
    }

    void onSelected() {
      if (connection != null) {
        connection.onSelected();
        wake();
      }
    }

    private void unlink() {
      earlier.later = later;
      later.earlier = earlier;
    }

    /** Moves this entry to the end of the ticks. */
    private void onTicked(long nowNs) {
      tickedNs = nowNs;
      unlink();
      earlier = ticks.earlier;
      later = ticks;
      earlier.later = this;
      ticks.earlier = this;
    }
  }

  private final Map<Connection, Entry> entries = new LinkedHashMap<>();
  private final Queue<Entry> due = new ArrayDeque<>();

  /** The entries that have begun to wait for an answer, in that order. */
  private final Queue<Entry> waiting = new ArrayDeque<>();

  /** The head of a circular list of all entries, in the order of their last ticks. */
  private final Entry ticks = new Entry();

  private final Consumer<Connection> onClosed;
  private long tickNs = TICK_NS;
  private long nextRoundNs;

  ConnectionQueue(Consumer<Connection> onClosed, long nowNs) {
    this.onClosed = onClosed;
    nextRoundNs = nowNs;
  }

  Entry newEntry() {
    return new Entry();
  }

  void add(Entry entry, Connection connection, long nowNs) {
    entry.connection = connection;
    entries.put(connection, entry);
    entry.onTicked(nowNs);
    entry.wake();
  }

  /** Returns a live view of the open connections. */
  Collection<Connection> all() {
    return entries.keySet();
  }

  /** Returns whether a connection must be polled although nothing wakes it. */
  boolean isAnyDue() {
    return !due.isEmpty();
  }

  void wake(Connection connection) {
    Objects.requireNonNull(entries.get(connection)).wake();
  }

  /** Polls each connection that may have work once, and returns the amount of work done. */
  int poll(long nowNs) {
    if (nowNs - nextRoundNs >= 0) {
      wakeForTicks(nowNs - nextRoundNs + ROUND_NS, nowNs);
      nextRoundNs = nowNs + ROUND_NS;
    }
    while (!waiting.isEmpty() && nowNs - waiting.element().waitingSinceNs >= WAIT_NS) {
      Entry entry = waiting.remove();
      entry.isWaiting = false;
      if (entry.connection != null && entry.connection.isAwaitingCluster()) {
        entry.wake();
      }
    }
    int work = 0;
    for (int left = due.size(); left > 0; left--) {
      Entry entry = due.remove();
      entry.isDue = false;
      work += entry.connection == null ? 0 : poll(entry, entry.connection, nowNs);
    }
    return work;
  }

  private int poll(Entry entry, Connection connection, long nowNs) {
    // A login counts its ticks to measure time.
    if (nowNs - entry.tickedNs >= (connection.downstream().isAccepted() ? tickNs / 2 : tickNs)) {
      entry.onTicked(nowNs);
      connection.onTick();
    }
    int work = connection.poll(nowNs);
    if (connection.isClosed()) {
      entry.unlink();
      entry.connection = null;
      entries.remove(connection);
      onClosed.accept(connection);
    } else if (connection.isIdle()) {
      tickNs = Math.min(tickNs, connection.maxIdleNs());
      if (connection.isAwaitingCluster() && !entry.isWaiting) {
        entry.isWaiting = true;
        entry.waitingSinceNs = nowNs;
        waiting.add(entry);
      }
    } else {
      entry.wake();
    }
    return work;
  }

  /**
   * Wakes the connections whose tick is due, but at most twice the share of the time since the last
   * check. After a stall, all ticks are due at once, and this limit spreads them out again.
   */
  private void wakeForTicks(long sinceNs, long nowNs) {
    long left = Math.max(MIN_TICKS_PER_ROUND, 2 * entries.size() * sinceNs / Math.max(1, tickNs));
    Entry entry = ticks.later;
    for (; left > 0 && entry != ticks && nowNs - entry.tickedNs >= tickNs; left--) {
      entry.wake();
      entry = entry.later;
    }
  }
}
