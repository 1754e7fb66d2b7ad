package io.hotpair.transport;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.ext.DebugReceiveChannelEndpoint;
import io.aeron.driver.ext.LossGenerator;
import io.hotpair.testing.Await;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.channel.TopologyBuilder;
import io.hotpair.transport.driver.MediaDriverContext;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.keys.KnownClient;
import io.hotpair.transport.keys.WireKey;
import io.hotpair.transport.memory.BufferNeed;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * Runs the processes of one cluster inside a test. Each process has its own media driver, except
 * that all share one driver in IPC mode. The test's thread runs all drivers.
 */
public final class Group implements AutoCloseable {
  private static final Await WAIT = Await.BUSY.within(Duration.ofMinutes(1));
  private static final int PORTS = 92;

  /** The most that the clock advances between two readings. */
  private static final long MAX_STEP_NS = TimeUnit.MILLISECONDS.toNanos(20);

  public final List<String> errors = new CopyOnWriteArrayList<>();
  public final FrameRejections rejections = new FrameRejections();
  public final Topology topology;
  private final List<MediaDriverLauncher> drivers = new ArrayList<>();
  private final List<MediaDriverLauncher> stopped = new ArrayList<>();
  private UnaryOperator<MediaDriver.Context> adjustment = UnaryOperator.identity();
  private final List<Runnable> polls = new ArrayList<>();
  private long readAtNs = System.nanoTime();
  private long clockNs = readAtNs;
  private int clients;
  private Path memory;
  private BufferNeed need;
  private Supplier<List<WireKey>> keys;
  private Supplier<List<KnownClient>> knownClients;

  public Group(Topology.Mode mode, int nodes) {
    this(mode, nodes, freePortBase());
  }

  Group(Topology.Mode mode, int nodes, int portBase) {
    this(mode, nodes, portBase, "127.0.0.1");
  }

  Group(Topology.Mode mode, int nodes, int portBase, String host) {
    TopologyBuilder builder =
        Topology.builder(mode)
            .portBase(portBase)
            .watchdogs(
                List.of(InetSocketAddress.createUnresolved(host, portBase + Topology.WATCHDOG_ID)),
                0);
    for (int i = 0; i < nodes; i++) {
      builder.node(i, host);
    }
    topology = builder.build();
  }

  public Group(Topology topology) {
    this.topology = topology;
  }

  /** Gives each subsequently started driver its own threads. */
  public void useThreads(IdleStrategy receiving) {
    adjustment =
        context -> context.threadingMode(ThreadingMode.DEDICATED).receiverIdleStrategy(receiving);
  }

  /**
   * Makes each subsequently started driver drop some incoming datagrams. Also lengthens the image
   * timeout, because data lost with a timed-out image would never be retransmitted.
   */
  void lose(LossGenerator losses) {
    adjustment =
        context ->
            context
                .imageLivenessTimeoutNs(WAIT.timeout().toNanos())
                .receiveChannelEndpointSupplier((channel, dispatcher, status, driver) ->
                    new DebugReceiveChannelEndpoint(
                        channel, dispatcher, status, driver, losses, (a, b, length) -> false));
  }

  /** Gives subsequently started drivers a clock that the test advances. */
  void useClock(NanoClock clock) {
    adjustment = context -> context.nanoClock(clock);
  }

  /** Sets the client capacity of subsequently started drivers. */
  public void serve(int most) {
    clients = most;
  }

  /** Puts subsequently started drivers on a file system, or on the default one for null. */
  public void useMemory(Path directory, BufferNeed bufferNeed) {
    memory = directory;
    need = bufferNeed;
  }

  /** Sets the key source of subsequently started drivers, or null for no keys. */
  public void useKeys(Supplier<List<WireKey>> source) {
    keys = source;
  }

  /** Sets the source of client keys for subsequently started drivers, or null for none. */
  public void know(Supplier<List<KnownClient>> source) {
    knownClients = source;
  }

  public MediaDriverLauncher driver(String name) {
    if (topology.mode() == Topology.Mode.IPC && !drivers.isEmpty()) {
      return drivers.get(0);
    }
    MediaDriverContext context =
        new MediaDriverContext()
            .name(name)
            .threadingMode(ThreadingMode.INVOKER)
            .clients(clients)
            .clientInvoker(clients == 0)
            .keys(keys)
            .knownClients(knownClients)
            .errorHandler(error -> errors.add(name + ": " + error));
    if (memory != null) {
      context.baseDirectory(memory).bufferNeed(need);
    }
    context.driverAdjustment(own -> adjustment.apply(own.nanoClock(this::nanoTime)));
    MediaDriverLauncher driver = MediaDriverLauncher.launch(context);
    drivers.add(driver);
    return driver;
  }

  /** The drivers' clock. It skips stalls of the test's thread, which would time out the streams. */
  private synchronized long nanoTime() {
    long nowNs = System.nanoTime();
    clockNs += Math.min(nowNs - readAtNs, MAX_STEP_NS);
    readAtNs = nowNs;
    return clockNs;
  }

  public void kill(MediaDriverLauncher driver) {
    drivers.remove(driver);
    driver.close();
  }

  /** Suspends a driver, as SIGSTOP would, until {@link #resume} is called. */
  void stop(MediaDriverLauncher driver) {
    drivers.remove(driver);
    stopped.add(driver);
  }

  void resume(MediaDriverLauncher driver) {
    stopped.remove(driver);
    drivers.add(driver);
  }

  public void onTurn(Runnable poll) {
    polls.add(poll);
  }

  void forget(Runnable poll) {
    polls.remove(poll);
  }

  /**
   * Runs one duty cycle of every process. Drivers are invoked in batches, as in a node. A driver
   * that read only one datagram for each datagram sent would never catch up after a pause.
   */
  public void turn() {
    for (int i = 0; i < drivers.size(); i++) {
      drivers.get(i).invokeInARow();
    }
    for (int i = 0; i < polls.size(); i++) {
      polls.get(i).run();
    }
  }

  public void await(String what, BooleanSupplier condition) {
    WAIT.until(
        () -> what + "; errors: " + errors + "; " + rejections,
        this::turn,
        condition::getAsBoolean);
  }

  /** Runs all processes for the given duration. */
  public void turnFor(long durationNs, Runnable each) {
    long startNs = nanoTime();
    while (nanoTime() - startNs < durationNs) {
      turn();
      each.run();
    }
  }

  @Override
  public void close() {
    polls.clear();
    drivers.forEach(MediaDriverLauncher::close);
    stopped.forEach(MediaDriverLauncher::close);
  }

  public static int freePortBase() {
    // Each test JVM of a build has its own range.
    String[] range = System.getenv().getOrDefault("HOTPAIR_PORTS", "10000-31999").split("-", 2);
    for (int i = 0; i < 100; i++) {
      int base =
          ThreadLocalRandom.current()
              .nextInt(Integer.parseInt(range[0]), Integer.parseInt(range[1]) - PORTS);
      if (isFree(base)) {
        return base;
      }
    }
    throw new IllegalStateException("no free ports");
  }

  private static boolean isFree(int base) {
    List<DatagramSocket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i < PORTS; i++) {
        sockets.add(new DatagramSocket(base + i, InetAddress.getLoopbackAddress()));
      }
      return true;
    } catch (IOException e) {
      return false;
    } finally {
      sockets.forEach(DatagramSocket::close);
    }
  }
}
