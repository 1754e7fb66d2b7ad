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
import io.hotpair.engine.internal.host.PortRange;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.Replica;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.transport.Topology;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A real pair for a test: two nodes that carry the service under test, and a watchdog, with real
 * journals and a real network (multicast on loopback), all in the process of the test.
 *
 * <pre>{@code
 * @RegisterExtension final TestPair pair = TestPair.of(MyService::new);
 *
 * @Test
 * void shouldCarryOnWithoutThePrimary() {
 *   try (HotpairClient client = pair.connect(answers)) {
 *     pair.kill(pair.primary());
 *     ...
 *   }
 * }
 * }</pre>
 *
 * <p>Each test has a new pair, both nodes of which are hot when it begins. A node that stopped by
 * itself, because the service threw or is not deterministic, fails the test. Without JUnit's
 * extensions {@link #start} and {@link #close} do the same.
 *
 * <p>Nodes are named by their ids, 0 and 1. One thread at a time.
 */
public final class TestPair implements BeforeEachCallback, AfterEachCallback, AutoCloseable {
  /** The watchdog, where a link ends there. */
  public static final int WATCHDOG = Topology.WATCHDOG_ID;

  private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(1);
  private static final long LOOK_NS = TimeUnit.MICROSECONDS.toNanos(200);

  private final Supplier<ReplicatedService> services;
  private final TestNode[] nodes = new TestNode[2];
  private final List<AutoCloseable> handedOut = new ArrayList<>();
  private Settings asked;
  private Settings settings;
  private Path ownDirectory;
  private TestWatchdog watchdog;
  private AskingClient client;

  private TestPair(Supplier<ReplicatedService> services) {
    this.services = new CheckedServiceFactory(services);
    // A pause of a busy build machine is no death; one that is killed is noticed sooner anyway.
    asked =
        Settings.defaults()
            .with(Setting.PATIENCE_FLOOR_US, 200_000)
            .with(Setting.PATIENCE_CEILING_US, 400_000)
            .with(Setting.DIGEST_INTERVAL, 64);
  }

  /**
   * A pair that carries a service; it is not started yet.
   *
   * @param services gives a new, empty instance at each call: one for each node, and others that
   *     take snapshots. {@link #start} refuses a supplier that returns the same instance twice.
   * @return the pair.
   */
  public static TestPair of(Supplier<ReplicatedService> services) {
    return new TestPair(services);
  }

  /**
   * Sets one of the pair's settings, before it starts; its name, hosts and ports are given. With
   * {@link Setting#DIR} journals and events stay there; else they are deleted at the end.
   *
   * @param setting to be set.
   * @param value its value.
   * @return this.
   */
  public TestPair set(Setting setting, Object value) {
    asked = asked.with(setting, value);
    return this;
  }

  /**
   * Starts the pair, and waits until both nodes are hot.
   *
   * @return this.
   * @throws RuntimeException if it cannot start; the message says why.
   */
  public TestPair start() {
    if (watchdog != null) {
      throw new IllegalStateException("this pair is already running");
    }
    JvmOptions.requireAll();
    requireOwnDrivers();
    Path directory = directory();
    settings =
        asked
            .with(Setting.CLUSTER, "test-" + UUID.randomUUID())
            .with(Setting.NODES, Setting.NODES.defaultValue())
            .with(Setting.PORT_BASE, PortSearch.findBase(1).orElseThrow(TestPair::noPorts));
    try {
      List<Runnable> starts = new ArrayList<>();
      starts.add(() -> startWatchdog(directory.resolve("watchdog")));
      for (int id = 0; id < nodes.length; id++) {
        Settings own =
            settings.with(Setting.NODE_ID, id).with(Setting.DIR, directory.resolve("node-" + id));
        TestNode node = new TestNode(own, services);
        nodes[id] = node;
        ReplicatedService service = services.get();
        starts.add(() -> node.start(service));
      }
      doAtOnce(starts);
      awaitHot();
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
    return this;
  }

  private void startWatchdog(Path directory) {
    watchdog =
        new TestWatchdog(settings.with(Setting.DIR, directory).with(Setting.REGISTER_CREATE, true));
  }

  /** Waits for all, also if one fails. */
  private static void doAtOnce(List<Runnable> tasks) {
    CompletableFuture<?>[] running =
        tasks.stream().map(CompletableFuture::runAsync).toArray(CompletableFuture[]::new);
    try {
      CompletableFuture.allOf(running).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Each node has a driver and a thread of its own, which can be killed, paused and cut off. */
  private void requireOwnDrivers() {
    Host host = Host.of(asked);
    if (host.topology().mode() == Topology.Mode.IPC) {
      throw asked.refuse(Setting.CHANNEL, "must be multicast or unicast in a test");
    }
    if (!host.threads().isShared()) {
      throw asked.refuse(Setting.THREADS, "must be shared in a test");
    }
  }

  private Path directory() {
    if (asked.isGiven(Setting.DIR)) {
      return Path.of(asked.get(Setting.DIR));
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
   * Sends an operation to the pair, as a client does, and waits for the answer, whatever becomes of
   * the nodes meanwhile.
   *
   * @param operation the whole buffer.
   * @return the answer, for the caller to keep.
   * @throws AssertionError if there is none within a minute, or a node has stopped by itself; it
   *     says what is wrong.
   */
  public DirectBuffer ask(DirectBuffer operation) {
    requireStarted();
    if (client == null) {
      client = new AskingClient(this);
    }
    await("the operation is accepted", () -> client.offer(operation));
    await("there is an answer", () -> client.poll() != null);
    return client.poll();
  }

  /**
   * Opens a client of the pair, and waits until it has a session.
   *
   * @param listener that takes the answers.
   * @return the client, for the caller to poll and to close.
   */
  public HotpairClient connect(AnswerListener listener) {
    HotpairClient connected =
        HotpairClient.connect(new ClientContext().settings(settings()).listener(listener));
    connected.awaitOpen(TimeUnit.NANOSECONDS.toMillis(PATIENCE_NS));
    return connected;
  }

  /**
   * Starts a client with futures. The pair closes it at the latest.
   *
   * @return a new client with an anonymous session.
   */
  @NullMarked
  public AsyncClient client() {
    return client(new AsyncClientContext());
  }

  /**
   * Starts a client with futures and options, such as a session name.
   *
   * @param options this method replaces their settings with the pair's.
   * @return a new client, which the pair closes at the latest.
   */
  @NullMarked
  public AsyncClient client(AsyncClientContext options) {
    return closeWithPair(AsyncClient.connect(options.settings(settings())));
  }

  /**
   * Collects a public stream's outputs, from the first one on.
   *
   * @param stream the name that the service declared.
   * @return a new collector.
   */
  @NullMarked
  public OutputCollector outputs(String stream) {
    return collect(new SubscriberContext().streamName(stream));
  }

  /**
   * Collects an owner's outputs, from the first one on. An owner has one subscriber at a time.
   *
   * @param owner as the service names it.
   * @return a new collector.
   */
  @NullMarked
  public OutputCollector ownerOutputs(long owner) {
    return collect(new SubscriberContext().owner(owner));
  }

  private OutputCollector collect(SubscriberContext context) {
    return closeWithPair(new OutputCollector(context.settings(settings()), this::await));
  }

  private <T extends AutoCloseable> T closeWithPair(T resource) {
    handedOut.add(resource);
    return resource;
  }

  /**
   * A node's replica, for its status and its in-process clients. Stop it with {@link #kill}, not by
   * closing it.
   *
   * @param nodeId of a running node.
   * @return the current replica. A restart creates another one.
   */
  @NullMarked
  public Replica replica(int nodeId) {
    return running(nodeId).launched().replica();
  }

  /**
   * What a client or a follower of the pair is launched with.
   *
   * @return settings.
   */
  public Settings settings() {
    requireStarted();
    return settings;
  }

  /**
   * The node that gives out sequence numbers; waits until there is one.
   *
   * @return its id.
   * @throws AssertionError as {@link #awaitHot}.
   */
  public int primary() {
    await("there is a primary", this::hasPrimary);
    return watchdog.view().primaryId();
  }

  /** Asks the register: a node that was paused or cut off may not have heard yet. */
  private boolean hasPrimary() {
    int id = watchdog.view().primaryId();
    return id != View.NO_PRIMARY && nodes[id].role() == ReplicaRole.PRIMARY;
  }

  /**
   * Whether both nodes are hot at the moment.
   *
   * @return false while one of them is away or catches up.
   */
  public boolean isHot() {
    requireStarted();
    return watchdog.view().members().size() == nodes.length
        && hasPrimary()
        && Arrays.stream(nodes).anyMatch(node -> node.role() == ReplicaRole.HOT);
  }

  /**
   * Kills a node: from one moment to the next nobody hears anything of it, and it leaves behind
   * what it has in its journal. Its memory is not taken away, so what the service does outside its
   * own state, such as static fields, survives, which it would not in a process of its own.
   *
   * @param nodeId of a node that runs.
   */
  public void kill(int nodeId) {
    running(nodeId).kill();
  }

  /**
   * Starts a node that was killed, on the journal that it left. One that runs is ended in order
   * first, as for an upgrade.
   *
   * @param nodeId of the node.
   */
  public void restart(int nodeId) {
    TestNode node = node(nodeId);
    node.close();
    node.start(services.get());
  }

  /**
   * Has a node's duty thread stand still until {@link #resume}, as in a long pause of the garbage
   * collector. After about 0.4 s the watchdog drops it.
   *
   * @param nodeId of a node that runs.
   */
  public void pause(int nodeId) {
    running(nodeId).launched().pause();
  }

  /**
   * Ends a pause.
   *
   * @param nodeId of a node that runs.
   */
  public void resume(int nodeId) {
    running(nodeId).launched().resume();
  }

  /**
   * Cuts the link between two of the three processes, both ways, until {@link #heal}. Both go on
   * hearing the third one, and clients.
   *
   * @param one a node's id.
   * @param other the other node's, or {@link #WATCHDOG}.
   */
  public void partition(int one, int other) {
    link(one, other, true);
  }

  /**
   * Mends a link.
   *
   * @param one a node's id.
   * @param other the other node's, or {@link #WATCHDOG}.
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
    hear(topology, one, other, isCut);
    hear(topology, other, one, isCut);
  }

  private void hear(Topology topology, int hearer, int sender, boolean isCut) {
    if (hearer == WATCHDOG) {
      watchdog.cut(isCut, topology.feedPort(sender));
    } else if (sender == WATCHDOG) {
      running(hearer).launched().cut(isCut, topology.feedPort(sender));
    } else {
      running(hearer).launched().cut(isCut, topology.feedPort(sender), topology.recordPort(sender));
    }
  }

  /**
   * Waits until both nodes are hot: one of them is primary, the other one applies and answers too.
   *
   * @throws AssertionError if that takes longer than a minute, or a node has stopped by itself; it
   *     says what is wrong.
   */
  public void awaitHot() {
    await("both nodes are hot", this::isHot);
  }

  /**
   * Waits until both nodes have applied the same operations, all that there are: the test can
   * compare the two instances of its service after {@link #close}.
   *
   * @throws AssertionError as {@link #awaitHot}.
   */
  public void awaitLevel() {
    await(
        "both nodes are caught up",
        () -> nodes[0].isLevelWith(nodes[1]) && nodes[1].isLevelWith(nodes[0]));
  }

  private void await(String what, BooleanSupplier condition) {
    requireStarted();
    long startNs = System.nanoTime();
    while (!condition.getAsBoolean()) {
      requireNoFailure();
      if (client != null) {
        client.poll();
      }
      if (System.nanoTime() - startNs > PATIENCE_NS) {
        throw new AssertionError("timed out after a minute waiting until " + what + "; " + state());
      }
      LockSupport.parkNanos(LOOK_NS);
    }
  }

  private String state() {
    return Arrays.stream(nodes).map(TestNode::toString).collect(Collectors.joining("; "));
  }

  /** One that stopped by itself is not what a test waits for, nor what it may pass over. */
  private void requireNoFailure() {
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

  /** Ends the pair, and deletes what it has written unless {@link Setting#DIR} was set. */
  @Override
  public void close() {
    CloseHelper.quietCloseAll(handedOut);
    handedOut.clear();
    CloseHelper.quietClose(client);
    client = null;
    // Both at once, as each takes its time.
    Stream.of(nodes).filter(Objects::nonNull).forEach(TestNode::end);
    try {
      CloseHelper.closeAll(nodes[0], nodes[1], watchdog);
    } finally {
      watchdog = null;
      if (ownDirectory != null) {
        IoUtil.delete(ownDirectory.toFile(), true);
        ownDirectory = null;
      }
    }
  }

  /** JUnit calls it. */
  @Override
  public void beforeEach(ExtensionContext context) {
    start();
  }

  /** JUnit calls it. */
  @Override
  public void afterEach(ExtensionContext context) {
    try {
      if (watchdog != null) {
        requireNoFailure();
      }
    } finally {
      close();
    }
  }
}
