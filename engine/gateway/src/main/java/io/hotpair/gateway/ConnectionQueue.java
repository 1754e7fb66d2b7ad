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
 */
final class ConnectionQueue {
  private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The ticks within this time are taken together, so that their keep-alives share datagrams. */
  private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(10);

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
  }

  private final Map<Connection, Entry> entries = new LinkedHashMap<>();
  private final Queue<Entry> due = new ArrayDeque<>();

  /** The entries that have begun to wait for an answer, in that order. */
  private final Queue<Entry> waiting = new ArrayDeque<>();

  /** All entries, in the order of their last ticks. */
  private final Queue<Entry> ticks = new ArrayDeque<>();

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
    entry.tickedNs = nowNs;
    entries.put(connection, entry);
    ticks.add(entry);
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
      nextRoundNs = nowNs + ROUND_NS;
      tick(nowNs);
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
    int work = connection.poll(nowNs);
    if (connection.isClosed()) {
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

  private void tick(long nowNs) {
    while (!ticks.isEmpty() && nowNs - ticks.element().tickedNs >= tickNs) {
      Entry entry = ticks.remove();
      if (entry.connection != null) {
        entry.connection.onTick();
        entry.wake();
        entry.tickedNs = nowNs;
        ticks.add(entry);
      }
    }
  }
}
