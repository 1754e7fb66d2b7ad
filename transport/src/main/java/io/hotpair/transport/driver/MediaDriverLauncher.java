package io.hotpair.transport.driver;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.AeronException;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.HostNames;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.keys.KeyRing;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.memory.BufferNeed;
import io.hotpair.transport.memory.ClientCapacity;
import io.hotpair.transport.memory.SharedMemory;
import io.hotpair.transport.memory.StreamBudget;
import io.hotpair.transport.socket.Gate;
import io.hotpair.transport.socket.IdleSignals;
import io.hotpair.transport.socket.ImageAdmission;
import io.hotpair.transport.socket.ReadySockets;
import io.hotpair.transport.socket.ReceiveEndpoint;
import io.hotpair.transport.socket.SendEndpoint;
import io.hotpair.transport.socket.SocketIdleStrategy;
import io.hotpair.transport.socket.Speakers;
import io.hotpair.transport.socket.WatchedReceiveEndpoint;
import io.hotpair.transport.socket.WatchedSendEndpoint;
import java.nio.channels.SelectableChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.IdleStrategy;

/**
 * Owns a process's Aeron client and its embedded or external media driver. Any thread may open
 * publications and subscriptions. Only one thread may call {@link #invoke}.
 */
public final class MediaDriverLauncher implements AutoCloseable {
  private static final int ROW_LIMIT = 16;
  private static final long ROW_NS = TimeUnit.MICROSECONDS.toNanos(500);

  private final DriverDirectory ownDirectory;
  private final MediaDriver driver;
  private final Aeron aeron;
  private final AgentInvoker driverInvoker;

  /** Null unless the driver is embedded and in invoker mode. */
  private final ReadySockets sockets;

  private final AeronClientInvoker client;
  private final boolean isClientInvoked;
  private final ClientThread clientThread;

  /** Null if this process serves no clients. */
  private final ClientCapacity room;

  /** Null unless this is the embedded driver of a node or watchdog. */
  private final StreamBudget budget;

  /** Null for an external driver. */
  private final DriverKeys keys;

  private MediaDriverLauncher(
      MediaDriverContext context,
      DriverDirectory ownDirectory,
      ReadySockets sockets,
      MediaDriver driver,
      Aeron aeron,
      ExternalDriverLink link,
      ClientCapacity room,
      StreamBudget budget,
      DriverKeys keys) {
    this.budget = budget;
    this.keys = keys;
    this.ownDirectory = ownDirectory;
    this.sockets = sockets;
    this.driver = driver;
    this.aeron = aeron;
    driverInvoker = driver == null ? null : driver.sharedAgentInvoker();
    client = new AeronClientInvoker(aeron, context.name, link);
    isClientInvoked = context.clientInvoker;
    this.room = room;
    if (room != null) {
      room.open(aeron);
    }
    clientThread = isClientInvoked ? null : ClientThread.start(client, room, context.errorHandler);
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
    if (context.externalDirectory != null) {
      if (context.keys != null) {
        throw new TransportException(
            "an external media driver does not check keys. Use the embedded driver, or no keys");
      }
      requireDriverFile(context.externalDirectory);
      checkMemory(context, context.externalDirectory);
      String directory = context.externalDirectory.toString();
      ExternalDriverLink link = new ExternalDriverLink(context.systemClock);
      ClientCapacity room = roomOf(context, context.systemClock, null, null);
      Aeron aeron = connect(context, directory, null, link);
      return new MediaDriverLauncher(context, null, null, null, aeron, link, room, null, null);
    }
    DriverDirectory directory = DriverDirectory.claim(context.baseDirectory, context.name);
    ReadySockets sockets =
        context.threadingMode == ThreadingMode.INVOKER ? new ReadySockets() : null;
    MediaDriver driver = null;
    Aeron aeron = null;
    DriverKeys keys = null;
    try {
      checkMemory(context, directory.path().getParent());
      keys = DriverKeys.open(context);
      EpochClock clock = new SteadyEpochClock(context.systemClock.time());
      int counters = DriverSettings.countersLength(context.clients, directory.path().getParent());
      SharedMemory memory = new SharedMemory(directory.path());
      StreamBudget budget = budgetOf(context.bufferNeed, counters, memory);
      ClientCapacity room = roomOf(context, clock, memory, budget);
      driver =
          launchEmbedded(context, directory.path(), sockets, clock, counters, room, budget, keys);
      if (budget != null) {
        budget.sample();
      } else if (context.bufferNeed != null) {
        memory.claim(context.bufferNeed.bytes());
      }
      aeron = connect(context, driver.aeronDirectoryName(), driver.sharedAgentInvoker(), clock);
      return new MediaDriverLauncher(
          context, directory, sockets, driver, aeron, null, room, budget, keys);
    } catch (RuntimeException e) {
      CloseHelper.quietCloseAll(aeron, driver, keys, sockets, directory);
      failIfInterrupted(e);
      throw e;
    }
  }

  /** Returns the Aeron client, which stays open until this launcher is closed. */
  public Aeron aeron() {
    return aeron;
  }

  public StreamBudget budget() {
    return budget;
  }

  /** Returns the driver's directory, which contains its counters. */
  public String directory() {
    return aeron.context().aeronDirectoryName();
  }

  /**
   * Runs one duty cycle of the driver and of the Aeron client, unless they have their own threads.
   * Call this from one thread, at least every few milliseconds.
   *
   * @return the work count, which is 0 if there was nothing to do.
   * @throws TransportException if the driver is gone (see {@link #isLost}).
   */
  public int invoke() {
    if (sockets != null) {
      sockets.look();
    }
    return turn();
  }

  private int turn() {
    int work = driverInvoker == null ? 0 : driverInvoker.invoke();
    if (isClientInvoked) {
      work += client.invoke();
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
    return room == null ? null : room.lack();
  }

  /**
   * Returns a live view of the keys that this process signs with and accepts, or null if it has no
   * keys.
   */
  public KeyRing keys() {
    return keys == null ? null : keys.ring();
  }

  /**
   * Returns a live view of the owners of the ingress streams, or null unless clients have their own
   * keys.
   */
  public Speakers speakers() {
    return keys == null ? null : keys.speakers();
  }

  /**
   * Returns live counts of the datagrams that the embedded driver's sockets have rejected.
   * Thread-safe.
   *
   * @return the counts, or null for an external driver, which does not validate datagrams.
   */
  public FrameRejections rejectedDatagrams() {
    return keys == null ? null : keys.rejectedDatagrams();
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
    return keys == null ? null : keys.unheard();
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
   * Runs up to 16 duty cycles in a row, for as long as there is work. The driver sends one datagram
   * per stream in each cycle, so batching drains a backlog without running the caller's whole loop
   * for each datagram. A time limit ends the batch early enough for heartbeats, even with thousands
   * of streams.
   *
   * @return the work count of the last cycle, which is 0 if no work is left.
   * @throws TransportException if the driver is gone.
   */
  public int invokeInARow() {
    return invokeInARow(ROW_LIMIT);
  }

  /**
   * Runs up to {@code limit} duty cycles in a row, for as long as there is work. Use this method
   * when a stream has a backlog.
   *
   * @return the work count of the last cycle, which is 0 if no work is left.
   * @throws TransportException if the driver is gone.
   */
  public int invokeInARow(int limit) {
    long beginNs = System.nanoTime();
    if (sockets != null) {
      sockets.pollIfStale(beginNs);
    }
    int work = turn();
    for (int i = 1; i < limit && work > 0 && System.nanoTime() - beginNs < ROW_NS; i++) {
      work = turn();
    }
    return work;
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
   */
  public void endWaitsOn(SelectableChannel channel) {
    if (sockets != null) {
      sockets.watch(channel);
    }
  }

  /** Closes the Aeron client. Also closes an embedded driver and deletes its directory. */
  @Override
  public void close() {
    CloseHelper.quietCloseAll(clientThread, aeron, driver, keys, sockets, ownDirectory);
  }

  private static void checkMemory(MediaDriverContext context, Path directory) {
    if (context.bufferNeed != null) {
      context.bufferNeed.check(directory, context.errorHandler);
    }
  }

  /**
   * Fails fast if the external driver was never started. Connecting would otherwise wait for the
   * driver.
   */
  private static void requireDriverFile(Path directory) {
    Path file = directory.resolve(CncFileDescriptor.CNC_FILE);
    if (!Files.exists(file)) {
      throw new TransportException(
          "no media driver runs in "
              + directory
              + " (there is no "
              + CncFileDescriptor.CNC_FILE
              + "); start it, correct the directory, or use the embedded driver");
    }
  }

  private static MediaDriver launchEmbedded(
      MediaDriverContext context,
      Path directory,
      ReadySockets sockets,
      EpochClock clock,
      int countersLength,
      ClientCapacity room,
      StreamBudget budget,
      DriverKeys keys) {
    ImageAdmission images = budget == null ? null : new ImageAdmission(budget);
    Gate senders = keys.newGate();
    Gate receivers = keys.newGate();
    Speakers speakers = keys.speakers();
    MediaDriver.Context driverContext =
        DriverSettings.apply(new MediaDriver.Context())
            .aeronDirectoryName(directory.toString())
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .warnIfDirectoryExists(false)
            .epochClock(clock)
            .counterValuesBufferLength(countersLength)
            .congestControlSupplier(images)
            .errorHandler(error -> report(context.errorHandler, error))
            .nameResolver(
                new HostNames(
                    context.hostLookup, HostNames.LOOKUP_INTERVAL_NS, context.errorHandler))
            .threadingMode(context.threadingMode)
            .conductorIdleStrategy(context.idleStrategy.get())
            .senderIdleStrategy(context.idleStrategy.get())
            .receiverIdleStrategy(context.idleStrategy.get())
            .sharedIdleStrategy(context.idleStrategy.get())
            .sharedNetworkIdleStrategy(context.idleStrategy.get())
            // By default, Aeron starts an extra thread even in invoker mode.
            .asyncExecutorEnabled(context.threadingMode == ThreadingMode.DEDICATED);
    if (sockets == null) {
      driverContext
          .receiveChannelEndpointSupplier(
              (channel, dispatcher, status, driver) ->
                  new ReceiveEndpoint(
                      channel, dispatcher, status, driver, room, images, receivers, speakers))
          .sendChannelEndpointSupplier(
              (channel, status, driver) -> new SendEndpoint(channel, status, driver, senders));
    } else {
      driverContext
          .receiveChannelEndpointSupplier(
              (channel, dispatcher, status, driver) ->
                  new WatchedReceiveEndpoint(
                      channel,
                      dispatcher,
                      status,
                      driver,
                      room,
                      images,
                      receivers,
                      speakers,
                      sockets))
          .sendChannelEndpointSupplier(
              (channel, status, driver) ->
                  new WatchedSendEndpoint(channel, status, driver, senders, sockets));
    }
    try {
      return MediaDriver.launch(
          IdleSignals.configureTimeouts(context.driverAdjustment.apply(driverContext)));
    } catch (Exception e) { // Aeron throws checked exceptions without declaring them
      throw new TransportException(
          "cannot start the media driver in "
              + directory
              + ": "
              + e.getMessage()
              + "; check that the directory can be written and has room",
          e);
    }
  }

  private static StreamBudget budgetOf(BufferNeed need, int countersLength, SharedMemory memory) {
    BufferNeed.Reserves reserves = need == null ? null : need.reserves(countersLength);
    return reserves == null ? null : new StreamBudget(reserves, memory, System::nanoTime);
  }

  private static ClientCapacity roomOf(
      MediaDriverContext context, EpochClock clock, SharedMemory memory, StreamBudget budget) {
    return context.clients == 0
        ? null
        : new ClientCapacity(clock, memory, budget, context.errorHandler);
  }

  /**
   * Forwards an error from the driver or the Aeron client. An exception from outside Aeron affects
   * only one stream, and is reported as such. JVM errors, such as running out of memory, affect the
   * whole process and are forwarded unchanged.
   */
  private static void report(ErrorHandler handler, Throwable error) {
    boolean isOfStream =
        error instanceof Exception cause
            && !(cause instanceof AeronException)
            && !(cause instanceof AgentTerminationException);
    if (isOfStream) {
      handler.onError(new StreamTrouble((Exception) error));
    } else if (!HostNames.isRepetition(error)) {
      handler.onError(error);
    }
  }

  private static Aeron connect(
      MediaDriverContext context, String directory, AgentInvoker driverInvoker, EpochClock clock) {
    Aeron.Context clientContext =
        DriverSettings.apply(new Aeron.Context(), context.externalDirectory == null)
            .aeronDirectoryName(directory)
            .clientName(context.name)
            .epochClock(clock)
            .errorHandler(error -> report(context.errorHandler, error))
            .subscriberErrorHandler(context.errorHandler)
            .useConductorAgentInvoker(true)
            .driverAgentInvoker(driverInvoker);
    try {
      return Aeron.connect(context.clientAdjustment.apply(clientContext));
    } catch (Exception e) {
      failIfInterrupted(e);
      throw new TransportException(
          "no media driver answers in "
              + directory
              + ": "
              + e.getMessage()
              + "; start it, or use the embedded one",
          e);
    }
  }

  private static void failIfInterrupted(Exception cause) {
    if (Thread.currentThread().isInterrupted()) {
      throw new TransportException("the thread was interrupted while it opened the network", cause);
    }
  }
}
