package io.hotpair.transport;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.AeronException;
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
 * A process's media driver, embedded or external, and its Aeron client. Publications and
 * subscriptions may be opened from any thread; {@link #invoke} belongs to one.
 */
public final class MediaDriverLauncher implements AutoCloseable {
  private static final int ROW_LIMIT = 16;
  private static final long ROW_NS = TimeUnit.MICROSECONDS.toNanos(500);

  private final DriverDirectory ownDirectory;
  private final MediaDriver driver;
  private final Aeron aeron;
  private final AgentInvoker driverInvoker;

  /** Null if no thread of this process's own drives the driver. */
  private final ReadySockets sockets;

  private final DrivenClient client;
  private final boolean isClientInvoked;
  private final ClientThread clientThread;

  /** Null if no clients come to this process. */
  private final ClientRoom room;

  /** Null for an external driver. */
  private final DriverKeys keys;

  private MediaDriverLauncher(
      MediaDriverContext context,
      DriverDirectory ownDirectory,
      ReadySockets sockets,
      MediaDriver driver,
      Aeron aeron,
      ExternalDriverLink link,
      ClientRoom room,
      DriverKeys keys) {
    this.keys = keys;
    this.ownDirectory = ownDirectory;
    this.sockets = sockets;
    this.driver = driver;
    this.aeron = aeron;
    driverInvoker = driver == null ? null : driver.sharedAgentInvoker();
    client = new DrivenClient(aeron, context.name, link);
    isClientInvoked = context.clientInvoker;
    this.room = room;
    if (room != null) {
      room.open(aeron);
    }
    clientThread = isClientInvoked ? null : ClientThread.start(client, room, context.errorHandler);
  }

  /**
   * Starts the driver, unless an external one is to be used, and connects to it.
   *
   * @param context the settings.
   * @return it, connected.
   * @throws TransportException if that fails, with what to do.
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
      ClientRoom room = roomOf(context, context.systemClock);
      Aeron aeron = connect(context, directory, null, link);
      return new MediaDriverLauncher(context, null, null, null, aeron, link, room, null);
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
      ClientRoom room = roomOf(context, clock);
      driver = launchEmbedded(context, directory.path(), sockets, clock, room, keys);
      aeron = connect(context, driver.aeronDirectoryName(), driver.sharedAgentInvoker(), clock);
      return new MediaDriverLauncher(context, directory, sockets, driver, aeron, null, room, keys);
    } catch (RuntimeException e) {
      CloseHelper.quietCloseAll(aeron, driver, keys, sockets, directory);
      throw e;
    }
  }

  /**
   * Aeron's client.
   *
   * @return the client, open until this is closed.
   */
  public Aeron aeron() {
    return aeron;
  }

  /**
   * Directory of the driver, in which its counters are.
   *
   * @return the directory's name.
   */
  public String directory() {
    return aeron.context().aeronDirectoryName();
  }

  /**
   * Drives the driver and the client, as far as they have no threads of their own. To be called
   * again and again by one thread, at least every few milliseconds.
   *
   * @return how much was done; 0 for nothing.
   * @throws TransportException from the turn on in which {@link #isLost} becomes true.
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
   * Why this process can serve no further client, of those that {@link MediaDriverContext#clients}
   * speaks of: a limit of the system is near. Any thread; allocates nothing.
   *
   * @return one sentence with the way out; null if it can.
   */
  public String lackForClients() {
    return room == null ? null : room.lack();
  }

  /**
   * The keys that this process signs with and accepts.
   *
   * @return live view of them; null if it has none.
   */
  public KeyRing keys() {
    return keys == null ? null : keys.ring();
  }

  /**
   * Who speaks in which session, where clients have keys of their own.
   *
   * @return live view of it; null where they have none.
   */
  public Speakers speakers() {
    return keys == null ? null : keys.speakers();
  }

  /**
   * Counts of the datagrams that the embedded driver's sockets have rejected. Any thread.
   *
   * @return live view of them; null for an external driver, which validates nothing.
   */
  public FrameRejections rejectedDatagrams() {
    return keys == null ? null : keys.rejectedDatagrams();
  }

  /**
   * A new id for a session of this process, or for a follower.
   *
   * @return a positive number; with a key of a client's own it says whose it is.
   */
  public long newClientId() {
    KeyRing ring = keys();
    return KnownClient.newId(ring == null ? "" : ring.signing().owner());
  }

  /**
   * Who is not heard for want of the right key, and why, as far as that was seen lately. Any
   * thread.
   *
   * @return one sentence with the way out; null for nobody.
   */
  public String unheard() {
    return keys == null ? null : keys.unheard();
  }

  /**
   * Whether the driver is gone: one that runs elsewhere ended, or was started anew, or gave this
   * process up when that stood still. Nothing can be sent or heard any more; what is open stays
   * mapped until this is closed, so that whoever still writes to a counter harms nobody. Any
   * thread.
   *
   * @return true from then on.
   */
  public boolean isLost() {
    return client.isLost();
  }

  /**
   * The same up to sixteen times in a row, while there is something to do. A media driver sends one
   * datagram of each stream at a time: so a turn of everything else is for several, if several
   * wait. A row ends in time for heartbeats, also where one turn goes through thousands of streams.
   *
   * @return 0 if nothing is left to do: what was done in the last turn.
   * @throws TransportException as {@link #invoke}.
   */
  public int invokeInARow() {
    return invokeInARow(ROW_LIMIT);
  }

  /**
   * The same with another limit, for a stream that is behind.
   *
   * @param limit turns at most.
   * @return 0 if nothing is left to do: what was done in the last turn.
   * @throws TransportException as {@link #invoke}.
   */
  public int invokeInARow(int limit) {
    long beginNs = System.nanoTime();
    if (sockets != null) {
      sockets.lookUnlessTold(beginNs);
    }
    int work = turn();
    for (int i = 1; i < limit && work > 0 && System.nanoTime() - beginNs < ROW_NS; i++) {
      work = turn();
    }
    return work;
  }

  /**
   * What the thread that invokes it can do while there is nothing to do: wait in the kernel until a
   * datagram comes, for a millisecond at most, or some while nobody is {@link #onBusy busy}.
   *
   * @return the strategy, for that thread; null if the driver has threads of its own.
   */
  public IdleStrategy idleStrategy() {
    if (sockets == null) {
      return null;
    }
    sockets.onWaiting();
    return new SocketIdleStrategy(sockets);
  }

  /**
   * There is something to do that is timed to a millisecond, or was just now. Where nobody of those
   * who say so has said it for a while, waits are longer. The thread that invokes it.
   *
   * @param nowNs monotonic time.
   */
  public void onBusy(long nowNs) {
    if (sockets != null) {
      sockets.onBusy(nowNs);
    }
  }

  /** Tells a thread that waits so that there is something to do. Any thread. */
  public void wake() {
    if (sockets != null) {
      sockets.wake();
    }
  }

  /**
   * Whether what comes to a port of the driver ends a wait; it does at the start. If not, it is
   * read a millisecond later at most.
   *
   * @param port that a subscription has.
   * @param isWaking whether it is urgent.
   */
  public void endWaitsOn(int port, boolean isWaking) {
    if (sockets != null) {
      sockets.setQuiet(port, !isWaking);
    }
  }

  /**
   * Loses all that comes to a port of the driver, as if the link to its senders were cut: for
   * tests. Belongs to the thread that drives it.
   *
   * @param port that a subscription has.
   * @param isCut false to hear them again.
   * @throws IllegalStateException if the driver has threads of its own.
   */
  public void cut(int port, boolean isCut) {
    if (sockets == null) {
      throw new IllegalStateException("a driver with its own threads cannot be disconnected");
    }
    sockets.setCut(port, isCut);
  }

  /**
   * Lets what comes in another channel end a wait, too, until that is closed.
   *
   * @param channel in non-blocking mode; read by its owner.
   */
  public void endWaitsOn(SelectableChannel channel) {
    if (sockets != null) {
      sockets.watch(channel);
    }
  }

  /** Closes the client and an embedded driver, and deletes the latter's directory. */
  @Override
  public void close() {
    CloseHelper.quietCloseAll(clientThread, aeron, driver, keys, sockets, ownDirectory);
  }

  private static void checkMemory(MediaDriverContext context, Path directory) {
    if (context.bufferNeed != null) {
      context.bufferNeed.check(directory, context.errorHandler);
    }
  }

  /** Without this, connecting would wait for a driver that was never started. */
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
      ClientRoom room,
      DriverKeys keys) {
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
            .counterValuesBufferLength(
                DriverSettings.countersLength(context.clients, directory.getParent()))
            .errorHandler(error -> tell(context.errorHandler, error))
            .nameResolver(
                new HostNames(
                    context.hostLookup, HostNames.LOOKUP_INTERVAL_NS, context.errorHandler))
            .threadingMode(context.threadingMode)
            .conductorIdleStrategy(context.idleStrategy.get())
            .senderIdleStrategy(context.idleStrategy.get())
            .receiverIdleStrategy(context.idleStrategy.get())
            .sharedIdleStrategy(context.idleStrategy.get())
            .sharedNetworkIdleStrategy(context.idleStrategy.get())
            // Aeron's default is an extra thread even for a driver that the caller invokes.
            .asyncExecutorEnabled(context.threadingMode == ThreadingMode.DEDICATED);
    if (sockets == null) {
      driverContext
          .receiveChannelEndpointSupplier(
              (channel, dispatcher, status, driver) ->
                  new ReceiveEndpoint(
                      channel, dispatcher, status, driver, room, receivers, speakers))
          .sendChannelEndpointSupplier(
              (channel, status, driver) -> new SendEndpoint(channel, status, driver, senders));
    } else {
      driverContext
          .receiveChannelEndpointSupplier(
              (channel, dispatcher, status, driver) ->
                  new WatchedReceiveEndpoint(
                      channel, dispatcher, status, driver, room, receivers, speakers, sockets))
          .sendChannelEndpointSupplier(
              (channel, status, driver) ->
                  new WatchedSendEndpoint(channel, status, driver, senders, sockets));
    }
    try {
      return MediaDriver.launch(
          IdleSignals.awaitedBy(context.driverAdjustment.apply(driverContext)));
    } catch (RuntimeException e) {
      throw new TransportException(
          "cannot start the media driver in "
              + directory
              + ": "
              + e.getMessage()
              + "; check that the directory can be written and has room",
          e);
    }
  }

  private static ClientRoom roomOf(MediaDriverContext context, EpochClock clock) {
    if (context.clients == 0) {
      return null;
    }
    BufferNeed need = context.bufferNeed;
    int termLength = need == null ? DriverSettings.MAX_TERM_LENGTH : need.ingressTermLength();
    return new ClientRoom(clock, termLength, context.errorHandler);
  }

  /**
   * What the driver or its client cannot do concerns some stream. Errors of the machine, such as
   * that there is no memory left, concern everybody.
   */
  private static void tell(ErrorHandler handler, Throwable error) {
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
            .errorHandler(error -> tell(context.errorHandler, error))
            .subscriberErrorHandler(context.errorHandler)
            .useConductorAgentInvoker(true)
            .driverAgentInvoker(driverInvoker);
    try {
      return Aeron.connect(context.clientAdjustment.apply(clientContext));
    } catch (AeronException e) {
      throw new TransportException(
          "no media driver answers in "
              + directory
              + ": "
              + e.getMessage()
              + "; start it, or use the embedded one",
          e);
    }
  }
}
