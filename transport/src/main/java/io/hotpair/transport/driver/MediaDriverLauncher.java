package io.hotpair.transport.driver;

import io.aeron.Aeron;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.keys.KeyRing;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.memory.StreamBudget;
import io.hotpair.transport.socket.ReadySockets;
import io.hotpair.transport.socket.SocketIdleStrategy;
import io.hotpair.transport.socket.Speakers;
import java.nio.channels.SelectableChannel;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.IdleStrategy;

/**
 * Owns a process's Aeron client and its embedded or external media driver. Any thread may open
 * publications and subscriptions. Threads that invoke the driver take turns.
 */
public final class MediaDriverLauncher implements AutoCloseable {
  private static final int ROW_LIMIT = 16;
  private static final long ROW_NS = TimeUnit.MICROSECONDS.toNanos(500);

  private final DriverKeys keys;

  /** Null for an external driver. */
  private final EmbeddedDriver embedded;

  private final AgentInvoker driverInvoker;

  /** Null unless the driver is embedded and in invoker mode. */
  private final ReadySockets sockets;

  /** Null unless the driver is invoked. */
  private final DriverTurns turns;

  private final IntSupplier clientTurn = this::clientTurn;
  private final AeronClient client;
  private final boolean isClientInvoked;

  /** Aeron also runs the driver while it opens a stream, so the driver's invoker is the lock. */
  private final Object lock;

  private MediaDriverLauncher(MediaDriverContext context) {
    boolean isEmbedded = context.externalDirectory == null;
    isClientInvoked = context.clientInvoker;
    try {
      keys = DriverKeys.open(context);
      sockets =
          isEmbedded && context.threadingMode == ThreadingMode.INVOKER ? new ReadySockets() : null;
      embedded = isEmbedded ? new EmbeddedDriver(context, keys, sockets) : null;
      driverInvoker = isEmbedded ? embedded.invoker() : null;
      turns = driverInvoker == null ? null : embedded.newTurns(sockets);
      lock = driverInvoker == null ? new Object() : driverInvoker;
      client = isEmbedded ? embedded.connect(context) : AeronClient.ofExternalDriver(context);
    } catch (RuntimeException e) {
      close();
      if (Thread.currentThread().isInterrupted()) {
        throw new TransportException("the thread was interrupted while it opened the network", e);
      }
      throw e;
    }
  }

  /**
   * Starts an embedded driver, unless an external driver is configured, and connects to the driver.
   *
   * @throws TransportException if that fails. The message gives the remedy.
   */
  public static MediaDriverLauncher launch(MediaDriverContext context) {
    if (context.errorHandler == null) {
      throw new TransportException("no error handler is set; set MediaDriverContext.errorHandler");
    }
    if (context.externalDirectory != null && context.keys != null) {
      throw new TransportException(
          "an external media driver does not check keys. Use the embedded driver, or no keys");
    }
    return new MediaDriverLauncher(context);
  }

  /** Returns the Aeron client, which stays open until this launcher is closed. */
  public Aeron aeron() {
    return client.aeron();
  }

  /**
   * Has the thread that runs the Aeron client call a task repeatedly, until it returns true. A duty
   * thread can so open and close streams without waiting for files or for the client's lock.
   * Thread-safe.
   */
  public void submit(BooleanSupplier task) {
    client.submit(task);
  }

  /** Returns null unless this is the embedded driver of a node or watchdog. */
  public StreamBudget budget() {
    return embedded == null ? null : embedded.budget();
  }

  /** Returns the driver's directory, which contains its counters. */
  public String directory() {
    return aeron().context().aeronDirectoryName();
  }

  /**
   * Runs one duty cycle of the driver and of the Aeron client, unless they have their own threads.
   * Call this from one thread, at least every few milliseconds.
   *
   * @return the work count, which is 0 if there was nothing to do.
   * @throws TransportException if the driver is gone (see {@link #isLost}).
   */
  public int invoke() {
    synchronized (lock) {
      if (sockets != null) {
        sockets.look();
      }
      return (driverInvoker == null ? 0 : driverInvoker.invoke()) + clientTurn();
    }
  }

  /** Sends the next datagram or burst of each stream now, unless the driver has its own threads. */
  public void send() {
    if (turns != null) {
      synchronized (lock) {
        turns.send();
      }
    }
  }

  /** Returns whether the driver sends and receives only while it is being invoked. */
  public boolean isInvoked() {
    return driverInvoker != null;
  }

  private int clientTurn() {
    int work = 0;
    if (isClientInvoked) {
      work = client.invoke();
      if (client.hasLostStream()) {
        throw new TransportException(
            "an interrupt of the polling thread has closed a stream while it was being opened. The"
                + " cluster is not affected. Close this client and its driver, and connect again");
      }
    } else if (driverInvoker != null) {
      client.wakeForNews();
    }
    if (client.isLost()) {
      throw new TransportException(
          "the media driver in "
              + directory()
              + " has stopped, was restarted, or timed this process out during a stall. Restart"
              + " this process once the driver is running");
    }
    return work;
  }

  /**
   * Returns why this process cannot accept another client. The cause is a system limit that is
   * nearly reached (see {@link MediaDriverContext#clients}). This method is thread-safe and does
   * not allocate.
   *
   * @return the reason and its remedy, or null if the process can accept a client.
   */
  public String lackForClients() {
    return client.lackForClients();
  }

  /**
   * Returns a live view of the keys that this process signs with and accepts, or null if it has no
   * keys.
   */
  public KeyRing keys() {
    return keys.ring();
  }

  /**
   * Returns a live view of the owners of the ingress streams, or null unless clients have their own
   * keys.
   */
  public Speakers speakers() {
    return keys.speakers();
  }

  /**
   * Returns live counts of the datagrams that the embedded driver's sockets have rejected. An
   * external driver does not validate datagrams. Thread-safe.
   */
  public FrameRejections rejectedDatagrams() {
    return keys.rejectedDatagrams();
  }

  /** Returns how often this process has asked for lost datagrams. Thread-safe. */
  public long naksSent() {
    return count(SystemCounterDescriptor.NAK_MESSAGES_SENT);
  }

  /** Returns how often this process was asked for lost datagrams. Thread-safe. */
  public long naksReceived() {
    return count(SystemCounterDescriptor.NAK_MESSAGES_RECEIVED);
  }

  private long count(SystemCounterDescriptor counter) {
    return aeron().isClosed() ? 0 : aeron().countersReader().getCounterValue(counter.id());
  }

  /** Returns how many bursts of several datagrams the embedded driver has sent. Thread-safe. */
  public long burstsSent() {
    return embedded == null ? 0 : embedded.burstsSent();
  }

  /**
   * Returns a new positive session id or subscriber id. If this process has its own client key, the
   * id identifies the client.
   */
  public long newClientId() {
    KeyRing ring = keys();
    return KnownClient.newId(ring == null ? "" : ring.signing().owner());
  }

  /**
   * Describes the sender most recently reported for a missing or wrong key. Thread-safe.
   *
   * @return the problem and its remedy, or null if there has been no such sender recently.
   */
  public String unheard() {
    return keys.unheard();
  }

  /**
   * Returns whether the driver is gone. This happens when an external driver exits, restarts, or
   * times this process out during a stall. The loss is permanent, and the process can no longer
   * send or receive. Buffers stay mapped until this launcher is closed, so threads can still write
   * to counters safely. Thread-safe.
   */
  public boolean isLost() {
    return client.isLost();
  }

  /**
   * Runs up to 16 duty cycles in a row, for as long as there is work. It sends before it polls, and
   * returns at once with a lone datagram. The driver sends one datagram or burst per stream in each
   * cycle, so batching drains a backlog without running the caller's whole loop for each datagram.
   * A time limit ends the batch early enough for heartbeats, even with thousands of streams.
   *
   * @return the work count of the last cycle, which is 0 if no work is left.
   * @throws TransportException if the driver is gone.
   */
  public int invokeInARow() {
    return invokeInARow(ROW_LIMIT, ROW_NS);
  }

  /**
   * Runs up to {@code limit} duty cycles in a row, for as long as there is work and time. Use this
   * method when a stream has a backlog.
   *
   * @return the work count of the last cycle, which is 0 if no work is left.
   * @throws TransportException if the driver is gone.
   */
  public int invokeInARow(int limit, long limitNs) {
    return invokeInARow(false, limit, limitNs);
  }

  private int invokeInARow(boolean mayReadFirst, int limit, long limitNs) {
    synchronized (lock) {
      return turns == null ? invoke() : turns.inARow(mayReadFirst, limit, limitNs, clientTurn);
    }
  }

  /**
   * Like {@link #invokeInARow()}, for the start of a duty cycle. If a datagram has just ended the
   * {@link #idleStrategy}'s wait, it may return that datagram without having sent anything. The
   * caller must invoke the driver again unless the result is 0.
   */
  public int invokeAfterWait() {
    return invokeInARow(true, ROW_LIMIT, ROW_NS);
  }

  /**
   * Returns an idle strategy for the thread that invokes the driver. The strategy blocks in the
   * kernel until a datagram arrives. It waits for at most one millisecond, or a few milliseconds if
   * {@link #onBusy} has not been called recently.
   *
   * @return the strategy, or null if the driver has its own threads.
   */
  public IdleStrategy idleStrategy() {
    if (sockets == null) {
      return null;
    }
    sockets.onWaiting();
    return new SocketIdleStrategy(sockets);
  }

  /**
   * Signals that the caller has work that needs millisecond timing, or has just had such work. When
   * these calls stop, the idle strategy waits longer. Call this on the thread that invokes the
   * driver.
   *
   * @param nowNs the current monotonic time.
   */
  public void onBusy(long nowNs) {
    if (sockets != null) {
      sockets.onBusy(nowNs);
    }
  }

  /** Wakes the thread that is blocked in the {@link #idleStrategy}. Thread-safe. */
  public void wake() {
    if (sockets != null) {
      sockets.wake();
    }
  }

  /**
   * Sets whether datagrams on a subscription's port wake the idle thread. They do by default.
   * Otherwise they are read up to a millisecond later.
   */
  public void endWaitsOn(int port, boolean isWaking) {
    if (sockets != null) {
      sockets.setQuiet(port, !isWaking);
    }
  }

  /**
   * Sets whether a subscription's port declines the streams that their senders regard as optional
   * (X4). An external driver declines nothing. Thread-safe.
   */
  public void decline(int port, boolean isDeclining) {
    if (embedded != null) {
      embedded.declining().set(port, isDeclining);
    }
  }

  /**
   * Simulates a network partition for tests, by dropping all datagrams that arrive on a
   * subscription's port. Call this on the thread that invokes the driver.
   *
   * @param isCut true to drop the datagrams, or false to receive them again.
   * @throws IllegalStateException if the driver has its own threads.
   */
  public void cut(int port, boolean isCut) {
    if (sockets == null) {
      throw new IllegalStateException("a driver with its own threads cannot be disconnected");
    }
    sockets.setCut(port, isCut);
  }

  /**
   * Also wakes the idle thread when another channel becomes readable, until that channel is closed.
   *
   * @param channel a non-blocking channel, which the caller is responsible for reading.
   * @param onReadable is run by the invoking thread whenever it finds the channel readable, if the
   *     driver {@link #isInvoked}.
   */
  public void endWaitsOn(SelectableChannel channel, Runnable onReadable) {
    if (sockets != null) {
      sockets.watch(channel, onReadable);
    }
  }

  /** See {@link ReadySockets#endWaitsOf}. Returns false if the driver has its own threads. */
  public boolean endWaitsOf(Selector selector) {
    synchronized (lock) {
      return sockets != null && sockets.endWaitsOf(selector);
    }
  }

  /** Closes the Aeron client. Also closes an embedded driver and deletes its directory. */
  @Override
  public void close() {
    CloseHelper.quietCloseAll(client, embedded, keys, sockets);
  }
}
