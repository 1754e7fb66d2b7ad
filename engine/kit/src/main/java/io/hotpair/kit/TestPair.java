package io.hotpair.kit;

import io.hotpair.engine.JvmOptions;
import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.SubscriberContext;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.IdleMode;
import io.hotpair.engine.internal.host.PortRange;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.DivergenceException;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.transport.channel.Topology;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.OffsetEpochNanoClock;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs a real cluster inside a test's process: two nodes with the service under test, and a
 * watchdog. The cluster uses real journals and a real network (multicast on loopback).
 *
 * <pre>{@code
 * @RegisterExtension final TestPair pair = TestPair.of(MyService::new);
 *
 * @Test
 * void shouldSurviveTheLossOfThePrimary() {
 *   try (HotpairClient client = pair.connect(answers)) {
 *     pair.kill(pair.primary());
 *     ...
 *   }
 * }
 * }</pre>
 *
 * <p>Each test gets a new pair, and begins once there is a primary and a hot standby. The test
 * fails if a node stops because the service threw an exception or is not deterministic. It also
 * fails if {@code readSnapshot} keeps part of an instance's earlier state. To use a pair without
 * JUnit's extensions, call {@link #start} and {@link #close}.
 *
 * <p>The node ids are 0 and 1. Not thread-safe.
 */
public final class TestPair implements BeforeEachCallback, AfterEachCallback, AutoCloseable {
  /** Identifies the watchdog in {@link #partition} and {@link #heal}. */
  public static final int WATCHDOG = Topology.WATCHDOG_ID;

  private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);
  private static final long DETECTION_CEILING_US = 400_000;
  private static final long POLL_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(200);

  private final Supplier<ReplicatedService> services;
  private final TestNode[] nodes = new TestNode[2];
  private final List<AutoCloseable> resources = new ArrayList<>();
  private final AtomicLong advancedNs = new AtomicLong();
  private final EpochNanoClock hostClock = new OffsetEpochNanoClock();
  private Settings requested;
  private Settings settings;
  private Path ownDirectory;
  private TestWatchdog watchdog;
  private SingleRequestClient client;

  private TestPair(Supplier<ReplicatedService> services) {
    this.services = new CheckedServiceFactory(services);
    // Long timeouts keep a pause on a busy build machine from causing a failover. A killed node is
    // detected sooner anyway.
    requested =
        Settings.defaults()
            .with(Setting.PATIENCE_FLOOR_US, 200_000)
            .with(Setting.DIGEST_INTERVAL, 64);
  }

  /**
   * Creates a pair for a service, without starting it.
   *
   * @param services returns a new, empty service on each call. Each node needs one instance, and
   *     snapshots need further instances. {@link #start} rejects a supplier that returns the same
   *     instance twice.
   */
  public static TestPair of(Supplier<ReplicatedService> services) {
    return new TestPair(services);
  }

  /**
   * Sets a setting. Call this before the pair starts. The cluster name, hosts and ports cannot be
   * set, because the pair chooses them.
   *
   * <p>If you set {@link Setting#DIR}, the journals and event logs are kept in that directory.
   * Otherwise they are deleted when the pair is closed.
   */
  public TestPair set(Setting setting, Object value) {
    requested = requested.with(setting, value);
    return this;
  }

  /**
   * Starts the pair, and waits until there is a primary and a hot standby.
   *
   * @return this pair
   * @throws RuntimeException if the pair cannot start; the message gives the reason
   */
  public TestPair start() {
    if (watchdog != null) {
      throw new IllegalStateException("this pair is already running");
    }
    JvmOptions.requireAll();
    requireOwnDrivers();
    Path directory = directory();
    settings =
        withDetectionCeiling(SnapshotSettings.withShortHistory(requested))
            // As for a client, "auto" must not take cores from the tests that run in parallel.
            .with(Setting.IDLE, IdleMode.ofClient(requested))
            .with(Setting.CLUSTER, "test-" + UUID.randomUUID())
            .with(Setting.NODES, Setting.NODES.defaultValue())
            .with(Setting.PORT_BASE, PortSearch.findBase(1).orElseThrow(TestPair::noPorts));
    try {
      List<Runnable> starts = new ArrayList<>();
      starts.add(() -> startWatchdog(directory.resolve("watchdog")));
      for (int id = 0; id < nodes.length; id++) {
        Settings own =
            settings.with(Setting.NODE_ID, id).with(Setting.DIR, directory.resolve("node-" + id));
        TestNode node = new TestNode(own, services, this::nowNs);
        nodes[id] = node;
        ReplicatedService service = services.get();
        starts.add(() -> node.start(service));
      }
      runConcurrently(starts);
      awaitHot();
    } catch (RuntimeException | Error e) {
      stop(false);
      throw e;
    }
    return this;
  }

  /** Sets the maximum failure-detection timeout, so that a test can raise the minimum alone. */
  private static Settings withDetectionCeiling(Settings settings) {
    if (settings.isGiven(Setting.PATIENCE_CEILING_US)) {
      return settings;
    }
    long floorUs = settings.getLong(Setting.PATIENCE_FLOOR_US);
    return settings.with(Setting.PATIENCE_CEILING_US, Math.max(DETECTION_CEILING_US, floorUs));
  }

  private void startWatchdog(Path directory) {
    watchdog =
        new TestWatchdog(settings.with(Setting.DIR, directory).with(Setting.REGISTER_CREATE, true));
  }

  /** Runs the tasks concurrently, and waits for all of them even if one fails. */
  private static void runConcurrently(List<Runnable> tasks) {
    CompletableFuture<?>[] running =
        tasks.stream().map(TestNode::runOnNewThread).toArray(CompletableFuture[]::new);
    try {
      CompletableFuture.allOf(running).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /**
   * Checks that each node has its own media driver and a single duty thread. Killing, pausing and
   * partitioning a node depend on that.
   */
  private void requireOwnDrivers() {
    Host host = Host.of(requested);
    if (host.topology().mode() == Topology.Mode.IPC) {
      throw requested.refuse(Setting.CHANNEL, "must be multicast or unicast in a test");
    }
    if (!host.threads().isShared()) {
      throw requested.refuse(Setting.THREADS, "must be shared in a test");
    }
  }

  private Path directory() {
    if (requested.isGiven(Setting.DIR)) {
      return Path.of(requested.get(Setting.DIR));
    }
    try {
      ownDirectory = Files.createTempDirectory("hotpair-test-");
      return ownDirectory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static IllegalStateException noPorts() {
    return new IllegalStateException(
        "no 100 consecutive UDP ports are free in "
            + PortRange.ofEnvironment()
            + ". Set another range in HOTPAIR_PORTS");
  }

  /**
   * Sends an operation through a client, and waits for the answer. The call continues across
   * failovers.
   *
   * @param operation a buffer whose entire capacity is the operation
   * @return a copy of the answer, which the caller may keep
   * @throws AssertionError if no answer arrives within a minute, or a node has failed
   */
  public DirectBuffer ask(DirectBuffer operation) {
    requireStarted();
    if (client == null) {
      client = new SingleRequestClient(this);
    }
    await("the operation is accepted", () -> client.offer(operation));
    await("there is an answer", () -> client.poll() != null);
    return client.poll();
  }

  /**
   * Connects a client to the pair, and waits until its session is open.
   *
   * @param listener receives the answers
   * @return the client, which the caller must poll and close
   */
  public HotpairClient connect(AnswerListener listener) {
    HotpairClient connected =
        HotpairClient.connect(new ClientContext().settings(settings()).listener(listener));
    connected.awaitOpen(TimeUnit.NANOSECONDS.toMillis(TIMEOUT_NS));
    return connected;
  }

  /**
   * Starts a futures-based client with an anonymous session. Closing the pair also closes the
   * client.
   */
  public AsyncClient client() {
    return client(new AsyncClientContext());
  }

  /**
   * Starts a futures-based client with options, such as a session name. Closing the pair also
   * closes the client.
   *
   * @param options the client's options. This method replaces their settings with the pair's
   *     settings.
   */
  public AsyncClient client(AsyncClientContext options) {
    return closeWithPair(AsyncClient.connect(options.settings(settings())));
  }

  /**
   * Starts collecting a public stream's outputs, beginning with the first output.
   *
   * @param stream the stream name that the service declared
   */
  public OutputCollector outputs(String stream) {
    return collect(new SubscriberContext().streamName(stream));
  }

  /**
   * Starts collecting an owner's outputs, beginning with the first output. An owner can have only
   * one subscriber at a time.
   *
   * @param owner the owner id that the service publishes to
   */
  public OutputCollector ownerOutputs(long owner) {
    return collect(new SubscriberContext().owner(owner));
  }

  private OutputCollector collect(SubscriberContext context) {
    return closeWithPair(new OutputCollector(context.settings(settings()), this::await));
  }

  private <T extends AutoCloseable> T closeWithPair(T resource) {
    resources.add(resource);
    return resource;
  }

  /**
   * Returns a running node's replica, which gives access to its status and to in-process clients. A
   * restart creates a new replica. To stop the node, call {@link #kill} instead of closing the
   * replica.
   */
  public Replica replica(int nodeId) {
    return running(nodeId).launched().replica();
  }

  /** Returns the settings for connecting a client or a subscriber to this pair. */
  public Settings settings() {
    requireStarted();
    return settings;
  }

  /**
   * Waits until there is a primary, and returns its node id.
   *
   * @throws AssertionError if that takes longer than a minute, or a node has failed
   */
  public int primary() {
    await("there is a primary", this::hasPrimary);
    return watchdog.view().primaryId();
  }

  /** Checks the watchdog's view, because a paused or partitioned node may have an outdated role. */
  private boolean hasPrimary() {
    int id = watchdog.view().primaryId();
    return id != View.NO_PRIMARY && nodes[id].role() == ReplicaRole.PRIMARY;
  }

  /**
   * Returns whether there is currently a primary and a hot standby. The result is false while a
   * node is down or catching up.
   */
  public boolean isHot() {
    requireStarted();
    return watchdog.view().members().size() == nodes.length
        && hasPrimary()
        && Arrays.stream(nodes).anyMatch(node -> node.role() == ReplicaRole.HOT);
  }

  /**
   * Simulates a crash of a running node. The node stops sending at once, and its journal remains.
   *
   * <p>Unlike in a real crash, the JVM keeps running. Anything that the service keeps outside its
   * own state, such as static fields, therefore survives.
   */
  public void kill(int nodeId) {
    running(nodeId).kill();
  }

  /**
   * Restarts a node with its existing journal. If the node is still running, it is first shut down
   * cleanly, as for an upgrade.
   */
  public void restart(int nodeId) {
    TestNode node = node(nodeId);
    node.close();
    node.start(services.get());
  }

  /**
   * Loses acknowledged operations, as a disaster does. The primary serves alone while {@code
   * lostWork} runs, and is then destroyed. A forced promotion makes the other node primary, so the
   * service gets {@link ReplicatedService#onHistoryLoss}. This method returns once both nodes are
   * hot again.
   *
   * <p>As in production, clients that have seen the lost history lose their sessions, and such
   * subscribers are stopped. {@link #ask} opens a new session by itself.
   *
   * @param lostWork sends the operations that are to be lost. It may do nothing.
   * @throws AssertionError if a step takes longer than a minute, or a node has failed
   */
  public void loseHistory(Runnable lostWork) {
    awaitHot();
    int lost = primary();
    int survivor = 1 - lost;
    kill(survivor);
    lostWork.run();
    kill(lost);
    CloseHelper.quietClose(client);
    client = null;
    restart(survivor);
    await("the forced promotion is done", () -> watchdog.force(survivor));
    nodes[lost].moveDirectoryAside();
    restart(lost);
    awaitHot();
  }

  /**
   * Suspends a running node's duty thread until {@link #resume}, like a long garbage collection
   * pause. The watchdog removes the node from the view after about 0.4 s, or after {@link
   * Setting#PATIENCE_FLOOR_US} if you set it higher.
   */
  public void pause(int nodeId) {
    running(nodeId).launched().pause();
  }

  /** Resumes a node that was suspended by {@link #pause}. */
  public void resume(int nodeId) {
    running(nodeId).launched().resume();
  }

  /**
   * Moves the replicated time forward in one jump, and waits until the timers that are then due
   * have fired. A timer sees the new time, so advance in steps for a timer that repeats. Failure
   * detection and session timeouts still follow the real time.
   *
   * @throws IllegalArgumentException if the duration is negative
   * @throws AssertionError if the timers take longer than a minute, or a node has failed
   */
  public void advanceTime(Duration duration) {
    requireStarted();
    if (duration.isNegative()) {
      throw new IllegalArgumentException(
          "the replicated time never moves back, so give a positive duration");
    }
    long targetNs = Math.addExact(nowNs(), duration.toNanos());
    advancedNs.addAndGet(duration.toNanos());
    await(
        "the due timers have fired",
        () ->
            hasPrimary()
                && watchdog.view().members().stream()
                    .noneMatch(it -> nodes[it.nodeId()].hasTimerDueAt(targetNs)));
  }

  private long nowNs() {
    return hostClock.nanoTime() + advancedNs.get();
  }

  /**
   * Drops all traffic between two processes, in both directions, until {@link #heal}. Both
   * processes can still communicate with the third process and with clients.
   *
   * @param one a node id
   * @param other the other node's id, or {@link #WATCHDOG}
   */
  public void partition(int one, int other) {
    link(one, other, true);
  }

  /**
   * Ends a {@link #partition} between two processes.
   *
   * @param one a node id
   * @param other the other node's id, or {@link #WATCHDOG}
   */
  public void heal(int one, int other) {
    link(one, other, false);
  }

  private void link(int one, int other, boolean isCut) {
    Topology topology = Host.of(settings()).topology();
    if (topology.mode() != Topology.Mode.MULTICAST) {
      throw new IllegalStateException("a link can be cut only with hotpair.channel = multicast");
    }
    if (one == other) {
      throw new IllegalArgumentException("a link needs two different ends");
    }
    setPartitioned(topology, one, other, isCut);
    setPartitioned(topology, other, one, isCut);
  }

  private void setPartitioned(Topology topology, int receiver, int sender, boolean isCut) {
    if (receiver == WATCHDOG) {
      watchdog.cut(isCut, topology.feedPort(sender));
    } else if (sender == WATCHDOG) {
      running(receiver).launched().cut(isCut, topology.feedPort(sender));
    } else {
      running(receiver)
          .launched()
          .cut(isCut, topology.feedPort(sender), topology.recordPort(sender));
    }
  }

  /**
   * Waits until one node is the primary and the other is a hot standby.
   *
   * @throws AssertionError if that takes longer than a minute, or a node has failed
   */
  public void awaitHot() {
    await("both nodes are hot", this::isHot);
  }

  /**
   * Waits until both nodes have applied all journaled operations. The test can then call {@link
   * #close} and compare the two service instances.
   *
   * @throws AssertionError if that takes longer than a minute, or a node has failed
   */
  public void awaitLevel() {
    await(
        "both nodes are caught up",
        () -> nodes[0].isCaughtUpWith(nodes[1]) && nodes[1].isCaughtUpWith(nodes[0]));
  }

  private void await(String what, BooleanSupplier condition) {
    requireStarted();
    long startNs = System.nanoTime();
    while (!condition.getAsBoolean()) {
      requireNoFailure();
      if (client != null) {
        client.poll();
      }
      if (System.nanoTime() - startNs > TIMEOUT_NS) {
        throw new AssertionError("timed out after a minute waiting until " + what + "; " + state());
      }
      LockSupport.parkNanos(POLL_INTERVAL_NS);
    }
  }

  private String state() {
    return Arrays.stream(nodes).map(TestNode::toString).collect(Collectors.joining("; "));
  }

  /** Fails the test if a process has stopped with an error, or the service has read too far. */
  private void requireNoFailure() {
    Arrays.stream(nodes).forEach(TestNode::requireNoOutsideRead);
    List<Throwable> failures =
        Stream.concat(Stream.of(watchdog.failure()), Arrays.stream(nodes).map(TestNode::failure))
            .filter(Objects::nonNull)
            .toList();
    if (!failures.isEmpty()) {
      throw new AssertionError(state(), failures.get(0));
    }
  }

  private void requireStarted() {
    if (watchdog == null) {
      throw new IllegalStateException(
          "this pair is not running: annotate the field with @RegisterExtension, or call start()");
    }
  }

  private TestNode node(int nodeId) {
    requireStarted();
    if (nodeId < 0 || nodeId >= nodes.length) {
      throw new IllegalArgumentException("there is no node " + nodeId + ", only 0 and 1");
    }
    return nodes[nodeId];
  }

  private TestNode running(int nodeId) {
    TestNode node = node(nodeId);
    if (!node.isRunning()) {
      throw new IllegalStateException("node " + nodeId + " is not running");
    }
    return node;
  }

  /**
   * Stops the pair, and deletes its files unless {@link Setting#DIR} was set. Before that, further
   * instances replay the test's operations, and read snapshots while they have another state.
   *
   * @throws AssertionError if {@code readSnapshot} keeps part of an instance's earlier state
   */
  @Override
  public void close() {
    stop(watchdog != null);
  }

  private void stop(boolean checksRestores) {
    int longest = checksRestores ? Math.max(0, watchdog.view().primaryId()) : 0;
    CloseHelper.quietCloseAll(resources);
    resources.clear();
    CloseHelper.quietClose(client);
    client = null;
    // Stop both nodes concurrently, because stopping is slow.
    Stream.of(nodes).filter(Objects::nonNull).forEach(TestNode::end);
    try {
      CloseHelper.closeAll(nodes[0], nodes[1], watchdog);
      if (checksRestores) {
        requireStateIsReplaced(nodes[longest]);
      }
    } finally {
      watchdog = null;
      if (ownDirectory != null) {
        IoUtil.delete(ownDirectory.toFile(), true);
        ownDirectory = null;
      }
    }
  }

  private void requireStateIsReplaced(TestNode source) {
    Optional<String> fault = nodes[0].restoreFault().or(nodes[1]::restoreFault);
    // The instances of a service that has diverged would differ whatever readSnapshot does.
    if (Stream.of(nodes).noneMatch(node -> node.failure() instanceof DivergenceException)) {
      fault = fault.or(source::checkUsedInstance);
    }
    if (fault.isPresent()) {
      throw new AssertionError(fault.get());
    }
  }

  /** Starts the pair. JUnit calls this method before each test. */
  @Override
  public void beforeEach(ExtensionContext context) {
    start();
  }

  /**
   * Closes the pair, and fails the test if a node has failed. JUnit calls this method after each
   * test.
   */
  @Override
  public void afterEach(ExtensionContext context) {
    try (TestPair closing = this) {
      if (watchdog != null) {
        closing.requireNoFailure();
      }
    }
  }
}
