package io.hotpair.transport.driver;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.Counter;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.memory.ClientCapacity;
import io.hotpair.transport.task.BackgroundTask;
import io.hotpair.transport.task.TaskFailedEvent;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.broadcast.BroadcastBufferDescriptor;

/**
 * Connects an Aeron client, and runs its duty cycle for as long as its driver is alive.
 *
 * <p>A client that has lost its driver closes itself in its next duty cycle. That would unmap
 * counters and buffers that other threads are still writing, and crash the process with SIGSEGV.
 * This class therefore stops invoking the client. The memory stays mapped until the client is
 * closed, after those threads have ended.
 */
final class AeronClient implements Agent, AutoCloseable {
  private static final int TYPE_ID = 1_999;

  /**
   * The sleep between duty cycles (Aeron: 16 ms). It delays nothing urgent, because a node opens
   * its urgent streams in advance.
   */
  private static final long POLLING_NS = TimeUnit.MILLISECONDS.toNanos(10);

  /** The longest sleep if the driver's invoker wakes this client. Only timers need it. */
  private static final long WOKEN_NS = TimeUnit.MILLISECONDS.toNanos(250);

  /** The sleep while a task waits for the driver, or a close for this thread. */
  private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Queue<BooleanSupplier> tasks = new ConcurrentLinkedQueue<>();
  private final Queue<BooleanSupplier> unfinished = new ArrayDeque<>();

  private final Aeron aeron;
  private final AgentInvoker invoker;

  /**
   * Aeron closes this counter as soon as it detects the loss of the driver. No other indication
   * comes early enough.
   */
  private final Counter livenessCounter;

  /** Null for an embedded driver, which shares the client's clock. */
  private final ExternalDriverLink link;

  /** Null if this process serves no clients. */
  private final ClientCapacity room;

  private final Runnable sampleRoom;

  /** Null if the launcher's caller invokes the client. */
  private final AgentRunner runner;

  private final long idleNs;

  /** The buffer through which the driver sends its events to its clients. */
  private final AtomicBuffer events;

  /** The end of those events at the last {@link #wakeForNews}. */
  private long knownTail;

  private volatile boolean hasLostStream;
  private volatile boolean isClosing;

  AeronClient(
      MediaDriverContext context,
      Path directory,
      AgentInvoker driverInvoker,
      EpochClock clock,
      ClientCapacity room) {
    this.room = room;
    sampleRoom =
        BackgroundTask.retried(
            () -> room.sample(), TaskFailedEvent.reportTo(context.errorHandler, roleName()));
    link = clock instanceof ExternalDriverLink external ? external : null;
    aeron = connect(context, directory.toString(), driverInvoker, clock);
    idleNs = driverInvoker == null ? POLLING_NS : WOKEN_NS;
    try {
      ByteBuffer file = aeron.countersReader().metaDataBuffer().byteBuffer();
      events =
          CncFileDescriptor.createToClientsBuffer(
              file, CncFileDescriptor.createMetaDataBuffer(file));
      invoker = new SteadyInvoker(aeron.conductorAgentInvoker(), aeron.context().errorHandler());
      livenessCounter = aeron.addCounter(TYPE_ID, "client of " + context.name);
      if (link != null) {
        link.open(aeron);
      }
      if (room != null) {
        room.open(aeron);
      }
      runner = context.clientInvoker ? null : startThread(context.errorHandler);
    } catch (RuntimeException e) {
      CloseHelper.quietClose(aeron);
      throw e;
    }
  }

  /**
   * Connects to an external driver. Fails at once if that driver was never started, whereas Aeron
   * would wait for it.
   */
  static AeronClient ofExternalDriver(MediaDriverContext context) {
    Path directory = context.externalDirectory;
    Path file = directory.resolve(CncFileDescriptor.CNC_FILE);
    if (!Files.exists(file)) {
      throw new TransportException(
          "no media driver runs in "
              + directory
              + " (there is no "
              + CncFileDescriptor.CNC_FILE
              + "); start it, correct the directory, or use the embedded driver");
    }
    context.checkMemory(directory);
    ClientCapacity room = context.newCapacity(context.systemClock, null, null);
    return new AeronClient(
        context, directory, null, new ExternalDriverLink(context.systemClock), room);
  }

  private Aeron connect(
      MediaDriverContext context, String directory, AgentInvoker driverInvoker, EpochClock clock) {
    Aeron.Context clientContext =
        DriverSettings.apply(new Aeron.Context(), context.externalDirectory == null)
            .aeronDirectoryName(directory)
            .clientName(context.name)
            .epochClock(clock)
            .errorHandler(error -> onError(context.errorHandler, error))
            .subscriberErrorHandler(context.errorHandler)
            .useConductorAgentInvoker(true)
            .driverAgentInvoker(driverInvoker);
    try {
      return Aeron.connect(context.clientAdjustment.apply(clientContext));
    } catch (Exception e) {
      throw new TransportException(
          "no media driver answers in "
              + directory
              + ": "
              + e.getMessage()
              + "; start it, or use the embedded one",
          e);
    }
  }

  private void onError(ErrorHandler handler, Throwable error) {
    // Aeron never maps the stream again, so a node's messages would stop arriving.
    if (error instanceof ClosedByInterruptException
        || error.getCause() instanceof ClosedByInterruptException) {
      hasLostStream = true;
    }
    StreamTrouble.report(handler, error);
  }

  /** Returns whether an interrupt has arrived just while a stream was being mapped. Thread-safe. */
  boolean hasLostStream() {
    return hasLostStream;
  }

  /**
   * Aeron refuses to start its own client thread when the driver is in invoker mode. The client's
   * lock allows other threads to call the client concurrently.
   */
  private AgentRunner startThread(ErrorHandler onError) {
    var started = new AgentRunner(new Sleep(), onError, null, this);
    Thread thread = new Thread(started, roleName());
    thread.setDaemon(true);
    thread.start();
    return started;
  }

  private final class Sleep implements IdleStrategy {
    private long tailAtLastSleep;

    @Override
    public void idle(int workCount) {
      if (workCount <= 0) {
        idle();
      }
    }

    @Override
    public void idle() {
      // The client skips its duty cycle while another thread holds its lock, so events may be
      // unread.
      long tail = isLost() ? tailAtLastSleep : eventsTail();
      long sleepNs = tail == tailAtLastSleep ? idleNs : POLLING_NS;
      tailAtLastSleep = tail;
      LockSupport.parkNanos(unfinished.isEmpty() && !isClosing ? sleepNs : BUSY_NS);
    }

    @Override
    public void reset() {
      // The sleep does not grow.
    }
  }

  /** See {@link MediaDriverLauncher#submit}. */
  void submit(BooleanSupplier task) {
    tasks.add(task);
    if (runner != null) {
      LockSupport.unpark(runner.thread());
    }
  }

  /** Wakes this client's thread if the driver has sent events. The driver's invoker calls this. */
  void wakeForNews() {
    long tail = isLost() ? knownTail : eventsTail();
    if (tail != knownTail) {
      knownTail = tail;
      LockSupport.unpark(runner.thread());
    }
  }

  private long eventsTail() {
    int trailer = events.capacity() - BroadcastBufferDescriptor.TRAILER_LENGTH;
    return events.getLongVolatile(trailer + BroadcastBufferDescriptor.TAIL_COUNTER_OFFSET);
  }

  private void runTasks() {
    for (BooleanSupplier task = tasks.poll(); task != null; task = tasks.poll()) {
      unfinished.add(task);
    }
    for (int left = unfinished.size(); left > 0 && !isLost(); left--) {
      BooleanSupplier task = unfinished.remove();
      if (!task.getAsBoolean()) {
        unfinished.add(task);
      }
    }
  }

  Aeron aeron() {
    return aeron;
  }

  String lackForClients() {
    return room == null ? null : room.lack();
  }

  /** Returns whether the driver is gone. Thread-safe. */
  boolean isLost() {
    return livenessCounter.isClosed();
  }

  /** Runs one duty cycle of the client, unless the driver is gone. */
  int invoke() {
    int work = isLost() ? 0 : invoker.invoke();
    if (link != null && !isLost()) {
      link.beat();
    }
    runTasks();
    return work;
  }

  @Override
  public int doWork() {
    int work = invoke();
    if (room != null && !isLost()) {
      sampleRoom.run(); // if this fails, the previous sample stays in effect
    }
    return work;
  }

  @Override
  public String roleName() {
    return "hotpair-aeron";
  }

  /** Waits for the client's thread to end, and closes the client. */
  @Override
  public void close() {
    isClosing = true;
    if (runner != null) {
      LockSupport.unpark(runner.thread()); // Agrona would wait for the end of its sleep
    }
    CloseHelper.quietCloseAll(runner, aeron);
  }
}
