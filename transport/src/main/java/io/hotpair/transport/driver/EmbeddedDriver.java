package io.hotpair.transport.driver;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.driver.status.SystemCounters;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.channel.HostNames;
import io.hotpair.transport.memory.BufferNeed;
import io.hotpair.transport.memory.ClientCapacity;
import io.hotpair.transport.memory.MemoryLimit;
import io.hotpair.transport.memory.SharedMemory;
import io.hotpair.transport.memory.StreamBudget;
import io.hotpair.transport.socket.Bursts;
import io.hotpair.transport.socket.DecliningPorts;
import io.hotpair.transport.socket.Gate;
import io.hotpair.transport.socket.IdleSignals;
import io.hotpair.transport.socket.ImageAdmission;
import io.hotpair.transport.socket.InterfaceWatch;
import io.hotpair.transport.socket.PathWarnings;
import io.hotpair.transport.socket.ReadySockets;
import io.hotpair.transport.socket.ReceiveEndpoint;
import io.hotpair.transport.socket.SendEndpoint;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.status.AtomicCounter;

/** A media driver in this process, with its directory and its limits on shared memory. */
final class EmbeddedDriver implements AutoCloseable {
  private final DriverDirectory directory;
  private final EpochClock clock;
  private final StreamBudget budget;
  private final ClientCapacity room;
  private final MediaDriver driver;
  private final DirectoryRepair repair;
  private final TurnClock turnClock = new TurnClock();
  private final Bursts bursts;
  private final InterfaceWatch interfaces;
  private final DecliningPorts declining = new DecliningPorts();
  private final SteadyInvoker invoker;

  /** Starts the driver. {@code sockets} is null if the driver has its own threads. */
  EmbeddedDriver(MediaDriverContext context, DriverKeys keys, ReadySockets sockets) {
    ApplicationProperties.warn(context.errorHandler, context.baseDirectory != null);
    Path base =
        Objects.requireNonNullElseGet(context.baseDirectory, ApplicationProperties::baseDirectory);
    bursts = new Bursts(context.hasOffloads);
    interfaces = new InterfaceWatch(context.errorHandler);
    directory = DriverDirectory.claim(base, context.name);
    try {
      context.checkMemory(directory.path().getParent());
      clock = new SteadyEpochClock(context.systemClock.time());
      int counters = DriverSettings.countersLength(context.clients, directory.path().getParent());
      SharedMemory memory = new SharedMemory(directory.path(), limitOf(context));
      BufferNeed need = context.bufferNeed;
      BufferNeed.Reserves reserves = need == null ? null : need.reserves(counters);
      budget = reserves == null ? null : new StreamBudget(reserves, memory, System::nanoTime);
      room = context.newCapacity(clock, memory, budget);
      repair = new DirectoryRepair(directory, memory, context.errorHandler);
      driver = launch(context, counters, keys, sockets);
      repair.start();
      AgentInvoker shared = driver.sharedAgentInvoker();
      invoker =
          shared == null
              ? null
              : new SteadyInvoker(shared, driver.context().countedErrorHandler(), bursts::send);
      if (budget != null) {
        budget.sample();
      } else if (need != null) {
        memory.claim(need.bytes());
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Only clients can make a driver's buffers grow without a bound. */
  private MemoryLimit limitOf(MediaDriverContext context) {
    return context.clients > 0 && MemoryLimit.countsFilesIn(directory.path().getParent())
        ? MemoryLimit.of(Path.of("/"))
        : MemoryLimit.NONE;
  }

  private MediaDriver launch(
      MediaDriverContext context, int countersLength, DriverKeys keys, ReadySockets sockets) {
    ImageAdmission images = budget == null ? null : new ImageAdmission(budget);
    Gate senders = keys.newGate();
    PathWarnings warnings = new PathWarnings(context.errorHandler, System::nanoTime);
    var policy =
        new ReceiveEndpoint.Policy(
            keys.newGate(),
            keys.speakers(),
            room,
            images,
            warnings,
            declining,
            interfaces,
            context.hasOffloads);
    var names =
        new HostNames(context.hostLookup, HostNames.LOOKUP_INTERVAL_NS, context.errorHandler);
    if (context.threadingMode == ThreadingMode.INVOKER) {
      names.onEachCycle(this::onInvokedCycle);
    } else {
      names.onEachCycle(repair::poll);
    }
    MediaDriver.Context driverContext =
        DriverSettings.apply(ApplicationProperties.shield(new MediaDriver.Context()))
            .aeronDirectoryName(directory.path().toString())
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .warnIfDirectoryExists(false)
            .epochClock(clock)
            .counterValuesBufferLength(countersLength)
            .congestControlSupplier(images)
            .errorHandler(error -> StreamTrouble.report(context.errorHandler, error))
            .nameResolver(names)
            .receiveChannelEndpointSupplier((channel, dispatcher, status, settings) ->
                new ReceiveEndpoint(channel, dispatcher, status, settings, policy, sockets))
            .sendChannelEndpointSupplier((channel, status, settings) ->
                new SendEndpoint(
                    channel, status, settings, senders, sockets, bursts, warnings, interfaces))
            .threadingMode(context.threadingMode)
            .conductorIdleStrategy(context.idleStrategy.get())
            .senderIdleStrategy(context.idleStrategy.get())
            .receiverIdleStrategy(context.idleStrategy.get())
            .sharedIdleStrategy(context.idleStrategy.get())
            .sharedNetworkIdleStrategy(context.idleStrategy.get());
    if (context.threadingMode == ThreadingMode.INVOKER) {
      driverContext.nanoClock(turnClock);
    }
    try {
      MediaDriver.Context adjusted = context.driverAdjustment.apply(driverContext);
      CommandQueues.install(adjusted);
      return MediaDriver.launch(afterEachCycle(IdleSignals.configureTimeouts(adjusted)));
    } catch (Exception e) { // Aeron throws checked exceptions without declaring them
      throw new TransportException(
          "cannot start the media driver in "
              + directory.path()
              + ": "
              + e.getMessage()
              + "; check that the directory can be written and has room",
          e);
    }
  }

  private void onInvokedCycle() {
    repair.poll();
    interfaces.senders().poll();
    interfaces.receivers().poll();
  }

  /** Adds Hotpair's work to the threads of a driver that has its own. */
  private MediaDriver.Context afterEachCycle(MediaDriver.Context driver) {
    IntSupplier sender = () -> bursts.send() + interfaces.senders().poll();
    IntSupplier receiver = interfaces.receivers()::poll;
    IntSupplier both = () -> sender.getAsInt() + receiver.getAsInt();
    return driver
        .senderIdleStrategy(new AfterEachCycle(driver.senderIdleStrategy(), sender))
        .receiverIdleStrategy(new AfterEachCycle(driver.receiverIdleStrategy(), receiver))
        .sharedNetworkIdleStrategy(new AfterEachCycle(driver.sharedNetworkIdleStrategy(), both))
        .sharedIdleStrategy(new AfterEachCycle(driver.sharedIdleStrategy(), both));
  }

  AeronClient connect(MediaDriverContext context) {
    return new AeronClient(context, directory.path(), invoker(), clock, room);
  }

  /** Returns null if the driver has its own threads. */
  AgentInvoker invoker() {
    return invoker;
  }

  DriverTurns newTurns(ReadySockets sockets) {
    SystemCounters counters = driver.context().systemCounters();
    AtomicCounter sent = counters.get(SystemCounterDescriptor.BYTES_SENT);
    AtomicCounter received = counters.get(SystemCounterDescriptor.BYTES_RECEIVED);
    return new DriverTurns(
        invoker,
        turnClock,
        driver.context().nanoClock(),
        sockets,
        () -> sent.getPlain() + received.getPlain());
  }

  long burstsSent() {
    return bursts.sent();
  }

  DecliningPorts declining() {
    return declining;
  }

  StreamBudget budget() {
    return budget;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(interfaces, repair, driver, directory);
  }
}
