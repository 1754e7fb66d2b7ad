package io.hotpair.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.collections.IntHashSet;

/**
 * Which of a process's sockets have something to receive. The kernel is asked once for all of them:
 * a media driver by itself asks each, mostly in vain. A thread without work can wait in the kernel
 * until one has something that is urgent. What comes in the others waits for a millisecond at most,
 * and many datagrams are read in one turn. One thread at a time, but for {@link #wake}.
 */
final class ReadySockets implements AutoCloseable {
  private static final Consumer<SelectionKey> MARK =
      key -> {
        if (key.attachment() instanceof ReadySocket socket) {
          socket.onReady();
        }
      };

  /** The least that a selector waits; so a thread is late by this for all that is timed. */
  private static final long USUAL_WAIT_MS = 1;

  /** To wake costs some 50 microseconds, so a process that has nothing to do does it less often. */
  private static final long REST_MS = 3;

  /** Longer than a client at 100 operations a second leaves a process without work. */
  private static final long REST_AFTER_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final long QUIET_LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

  /**
   * For so long after a wait the kernel is not asked again: what woke the thread is done and sent
   * by then, and its next wait ends at once if more has come.
   */
  static final long TOLD_NS = TimeUnit.MICROSECONDS.toNanos(50);

  /** Only who waits is worth a system call, and only one for all that comes meanwhile. */
  private enum Waiter {
    AWAKE,
    WAITING,
    WOKEN
  }

  private final AtomicReference<Waiter> waiter = new AtomicReference<>(Waiter.AWAKE);
  private final Selector urgent;
  private final Selector quiet;
  private final List<ReadySocket> opened = new ArrayList<>();
  private final IntHashSet quietPorts = new IntHashSet();
  private final IntHashSet cutPorts = new IntHashSet();
  private boolean isWaitedFor;
  private long toldUntilNs = System.nanoTime();
  private boolean mayRest;
  private long busyNs;
  private long quietLookNs;

  ReadySockets() {
    urgent = openSelector();
    quiet = openSelector();
  }

  private static Selector openSelector() {
    try {
      return Selector.open();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Lets what comes in a channel that others read end a wait. */
  void watch(SelectableChannel channel) {
    register(channel, urgent, SelectionKey.OP_READ, null);
  }

  SelectionKey watchUrgent(SelectableChannel channel, ReadySocket socket) {
    return register(channel, urgent, 0, socket);
  }

  SelectionKey watchQuiet(SelectableChannel channel, ReadySocket socket) {
    return register(channel, quiet, 0, socket);
  }

  private static SelectionKey register(
      SelectableChannel channel, Selector selector, int operations, ReadySocket socket) {
    try {
      return channel.register(selector, operations, socket);
    } catch (ClosedChannelException e) {
      throw new UncheckedIOException(e);
    }
  }

  void onOpen(ReadySocket socket) {
    opened.add(socket);
    socket.setCut(cutPorts.contains(socket.port()));
    setUrgency(socket);
  }

  void onClose(ReadySocket socket) {
    opened.remove(socket);
  }

  /** Has the kernel forget sockets whose keys were cancelled. */
  void forget() {
    select(urgent, 0);
    select(quiet, 0);
  }

  private void setUrgency(ReadySocket socket) {
    boolean isQuiet = socket.isQuiet() || quietPorts.contains(socket.port());
    socket.setUrgent(!isWaitedFor || !isQuiet);
  }

  /** Some thread is going to wait. Without one all sockets are alike. */
  void onWaiting() {
    isWaitedFor = true;
    opened.forEach(this::setUrgency);
  }

  /**
   * Whether a port is quiet: what comes there ends no wait, and is read a millisecond later at
   * most.
   */
  void setQuiet(int port, boolean isQuiet) {
    if (isQuiet ? quietPorts.add(port) : quietPorts.remove(port)) {
      for (ReadySocket socket : opened) {
        if (socket.port() == port) {
          setUrgency(socket);
        }
      }
    }
  }

  /** Whether all that comes to a port is lost, as if the link to its senders were cut. */
  void setCut(int port, boolean isCut) {
    if (isCut) {
      cutPorts.add(port);
    } else {
      cutPorts.remove(port);
    }
    for (ReadySocket socket : opened) {
      socket.setCut(cutPorts.contains(socket.port()));
    }
  }

  /** Asks the kernel, without waiting. Allocates nothing. */
  void look() {
    select(urgent, 0);
    lookAtQuiet(System.nanoTime());
  }

  /** The same, unless a wait has just told. */
  void lookUnlessTold(long nowNs) {
    if (nowNs - toldUntilNs >= 0) {
      look();
    }
  }

  /**
   * There is something to do that is timed to a millisecond, or was just now. Who never says so
   * never rests.
   */
  void onBusy(long nowNs) {
    mayRest = true;
    busyNs = nowNs;
  }

  /** Waits until an urgent socket has something, somebody wakes this thread, or for a moment. */
  void await() {
    boolean isResting = mayRest && System.nanoTime() - busyNs > REST_AFTER_NS;
    await(isResting ? REST_MS : USUAL_WAIT_MS);
  }

  /**
   * Waits until an urgent socket has something, somebody wakes this thread, or the time is over.
   *
   * @param mostMs for how long, in ms, the unit in which a selector waits.
   */
  void await(long mostMs) {
    select(urgent, waiter.compareAndSet(Waiter.AWAKE, Waiter.WAITING) ? mostMs : 0);
    waiter.getAndSet(Waiter.AWAKE); // reads, so that it sees what was done before it was woken
    long nowNs = System.nanoTime();
    lookAtQuiet(nowNs);
    toldUntilNs = nowNs + TOLD_NS;
  }

  private void lookAtQuiet(long nowNs) {
    if (isWaitedFor && nowNs - quietLookNs >= 0) {
      quietLookNs = nowNs + QUIET_LOOK_NS;
      select(quiet, 0);
    }
  }

  private static void select(Selector selector, long mostMs) {
    try {
      if (mostMs == 0) {
        selector.selectNow(MARK);
      } else {
        selector.select(MARK, mostMs);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends a wait, or the next one if there is none now. Any thread. */
  void wake() {
    if (waiter.getAndSet(Waiter.WOKEN) == Waiter.WAITING) {
      urgent.wakeup();
    }
  }

  @Override
  public void close() {
    try (urgent) {
      quiet.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
