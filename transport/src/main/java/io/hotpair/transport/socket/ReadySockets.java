package io.hotpair.transport.socket;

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
 * Tracks which of a process's sockets have data to read. One system call covers all sockets,
 * whereas a media driver would poll each socket, mostly without result.
 *
 * <p>An idle thread can block in the kernel until an urgent socket has data. Datagrams on the other
 * sockets wait for at most a millisecond, and are then read in a batch. Only {@link #wake} is
 * thread-safe.
 */
public final class ReadySockets implements AutoCloseable {
  private static final Consumer<SelectionKey> MARK =
      key -> {
        if (key.attachment() instanceof ReadySocket socket) {
          socket.onReady();
        } else if (key.attachment() instanceof Runnable onReadable) {
          onReadable.run();
        }
      };

  /** The shortest timeout that a selector supports. Timed work can be late by this much. */
  private static final long USUAL_WAIT_MS = 1;

  /**
   * The timeout of an idle process. It is longer because each wakeup costs about 50 microseconds.
   */
  private static final long REST_MS = 3;

  /**
   * A process counts as idle after this long without work. A client at 100 operations a second
   * leaves shorter gaps.
   */
  private static final long REST_AFTER_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final long QUIET_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

  /** How long a status message or a NAK may wait while only one socket is being read. */
  static final long REPORT_POLL_NS = TimeUnit.MICROSECONDS.toNanos(250);

  /**
   * The selectors are not polled again for this long after a wait. By then, the work that woke the
   * thread has been done and its results sent. If more data has arrived, the next wait returns
   * immediately.
   */
  static final long POLL_PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(150);

  /** Long enough for a few turns of a thread that waits between them. */
  static final long IRREGULAR_NS = TimeUnit.MILLISECONDS.toNanos(5);

  /**
   * The state of the waiting thread. Waking costs a system call only if the thread is blocked, and
   * only once for each wait.
   */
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
  private boolean isExpectingLoneDatagrams;
  private long nextPollNs = System.nanoTime();
  private long polledNs = nextPollNs;
  private long regularFromNs = nextPollNs;
  private boolean hasWaited;
  private boolean isWokenByData;

  /** The socket for inbound streams, or null unless there is exactly one. */
  private ReadySocket onlyReceiver;

  private boolean mayRest;
  private long busyNs;
  private long nextQuietPollNs = nextPollNs;

  public ReadySockets() {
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

  /** Wakes the waiting thread whenever a channel becomes readable. That thread runs the action. */
  public void watch(SelectableChannel channel, Runnable onReadable) {
    register(channel, urgent, SelectionKey.OP_READ, onReadable);
  }

  /**
   * Lets the sockets for inbound streams end a wait on the caller's own selector, and returns
   * whether there are any. Call this before each wait, because sockets come and go.
   */
  public boolean endWaitsOf(Selector selector) {
    if (!hasWaited) {
      hasWaited = true;
      TimeSlice.shorten();
    }
    boolean hasReceiver = false;
    for (int i = 0; i < opened.size(); i++) {
      ReadySocket socket = opened.get(i);
      if (!socket.isQuiet() && socket.channel().keyFor(selector) == null) {
        register(socket.channel(), selector, SelectionKey.OP_READ, null);
      }
      hasReceiver |= !socket.isQuiet();
    }
    return hasReceiver;
  }

  SelectionKey watchUrgent(SelectableChannel channel, ReadySocket socket) {
    return register(channel, urgent, 0, socket);
  }

  SelectionKey watchQuiet(SelectableChannel channel, ReadySocket socket) {
    return register(channel, quiet, 0, socket);
  }

  private static SelectionKey register(
      SelectableChannel channel, Selector selector, int operations, Object attachment) {
    try {
      return channel.register(selector, operations, attachment);
    } catch (ClosedChannelException e) {
      throw new UncheckedIOException(e);
    }
  }

  void onOpen(ReadySocket socket) {
    opened.add(socket);
    findOnlyReceiver();
    socket.setCut(cutPorts.contains(socket.port()));
    setUrgency(socket);
  }

  void onClose(ReadySocket socket) {
    opened.remove(socket);
    findOnlyReceiver();
  }

  private void findOnlyReceiver() {
    List<ReadySocket> receivers = opened.stream().filter(socket -> !socket.isQuiet()).toList();
    onlyReceiver = receivers.size() == 1 ? receivers.get(0) : null;
  }

  /** Flushes cancelled keys, so that the kernel deregisters their sockets. */
  void forget() {
    select(urgent, 0);
    select(quiet, 0);
  }

  private void setUrgency(ReadySocket socket) {
    boolean isQuiet = socket.isQuiet() || quietPorts.contains(socket.port());
    socket.setUrgent(!isWaitedFor || !isQuiet);
  }

  /**
   * Declares that a thread will block on these sockets. Until then, all sockets are treated as
   * urgent.
   */
  public void onWaiting() {
    isWaitedFor = true;
    opened.forEach(this::setUrgency);
  }

  /**
   * Sets whether a port is quiet. Datagrams on a quiet port do not wake the thread, and are read up
   * to a millisecond later.
   */
  public void setQuiet(int port, boolean isQuiet) {
    if (isQuiet ? quietPorts.add(port) : quietPorts.remove(port)) {
      for (ReadySocket socket : opened) {
        if (socket.port() == port) {
          setUrgency(socket);
        }
      }
    }
  }

  /** Sets whether all datagrams on a port are dropped, to simulate a partition. */
  public void setCut(int port, boolean isCut) {
    if (isCut) {
      cutPorts.add(port);
    } else {
      cutPorts.remove(port);
    }
    for (ReadySocket socket : opened) {
      socket.setCut(cutPorts.contains(socket.port()));
    }
  }

  /** Polls the selectors without blocking or allocating. */
  public void look() {
    look(System.nanoTime());
  }

  private void look(long nowNs) {
    polledNs = nowNs;
    select(urgent, 0);
    pollQuiet(nowNs);
  }

  /** Returns whether a socket may have data that has not been read. */
  public boolean isAnyReady() {
    for (int i = 0; i < opened.size(); i++) {
      if (opened.get(i).isReady()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether an urgent socket has ended the last wait. It does so only once for a wait. */
  public boolean takeWakeUp() {
    boolean was = isWokenByData;
    isWokenByData = false;
    return was;
  }

  void onIrregularity(long nowNs) {
    regularFromNs = nowNs + IRREGULAR_NS;
  }

  /**
   * Returns whether a socket has just received a new stream, or data behind a gap. Only the
   * driver's conductor opens a stream or requests a retransmission. Without sockets, the streams
   * use IPC, whose load only the conductor sees.
   */
  public boolean needsConductor(long nowNs) {
    return nowNs - regularFromNs < 0 || opened.isEmpty();
  }

  /**
   * Sets whether a socket that has lately held one datagram at a time is taken to be empty after
   * one read. The next poll reports any further data.
   */
  public void expectLoneDatagrams(boolean value) {
    isExpectingLoneDatagrams = value;
  }

  boolean isExpectingLoneDatagrams() {
    return isExpectingLoneDatagrams;
  }

  /**
   * Finds out which sockets to read, unless a wait has just done so. A client has only one socket
   * for data. Reading that socket costs no more than asking whether it has data.
   */
  public void pollIfStale(long nowNs) {
    if (nowNs - nextPollNs < 0) {
      return;
    }
    if (onlyReceiver == null) {
      look(nowNs);
    } else {
      onlyReceiver.onReady();
    }
  }

  /** Occasionally polls for the status messages and NAKs that {@link #pollIfStale} leaves out. */
  public void pollReportsIfDue(long nowNs) {
    if (onlyReceiver != null && nowNs - polledNs >= REPORT_POLL_NS) {
      look(nowNs);
    }
  }

  /**
   * Signals work that needs millisecond timing. The longer idle timeout applies once these calls
   * stop. It never applies if this method is never called.
   */
  public void onBusy(long nowNs) {
    mayRest = true;
    busyNs = nowNs;
  }

  /**
   * Blocks until an urgent socket has data, another thread calls {@link #wake}, or a short timeout
   * expires.
   */
  void await() {
    if (!hasWaited) {
      hasWaited = true;
      TimeSlice.shorten();
    }
    boolean isResting = mayRest && System.nanoTime() - busyNs > REST_AFTER_NS;
    await(isResting ? REST_MS : USUAL_WAIT_MS);
  }

  /**
   * Blocks until an urgent socket has data, another thread calls {@link #wake}, or the given
   * timeout expires. The quiet sockets are polled before the wait, and after a wait that no data
   * has ended. Their reads thus never come between an urgent datagram and the reply to it.
   */
  void await(long timeoutMs) {
    long nowNs = System.nanoTime();
    if (!pollQuiet(nowNs)) {
      long waitMs = waiter.compareAndSet(Waiter.AWAKE, Waiter.WAITING) ? timeoutMs : 0;
      isWokenByData = select(urgent, waitMs);
      waiter.getAndSet(Waiter.AWAKE); // the read makes the waking thread's writes visible
      nowNs = System.nanoTime();
      if (!isWokenByData) {
        pollQuiet(nowNs);
      }
    }
    nextPollNs = nowNs + POLL_PAUSE_NS;
  }

  /** Returns whether a poll was due, and has found data. */
  private boolean pollQuiet(long nowNs) {
    if (!isWaitedFor || nowNs - nextQuietPollNs < 0) {
      return false;
    }
    nextQuietPollNs = nowNs + QUIET_POLL_NS;
    return select(quiet, 0);
  }

  private static boolean select(Selector selector, long timeoutMs) {
    try {
      return (timeoutMs == 0 ? selector.selectNow(MARK) : selector.select(MARK, timeoutMs)) > 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the current wait, or the next wait if the thread is not waiting. Thread-safe. */
  public void wake() {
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
