package io.hotpair.engine.recovery;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.ThreadingMode;
import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.replica.ReplicaStatus;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * The hosts that are in use. Between two steps, these are one or two nodes, one or two watchdogs,
 * and possibly an observer.
 */
final class Cluster implements AutoCloseable {
  static final int PORTS = 100;
  static final int SESSION_WINDOW = 64;
  static final int SEGMENT_RECORDS = 200;
  static final int OUTPUT_LOG_BYTES = 16 << 20;
  static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("walk.timeout.s", 120));
  private static final Await WAIT =
      new Await(TIMEOUT, Duration.ofNanos(TimeUnit.MILLISECONDS.toNanos(5)));

  final ClusterClock clock;
  final List<NodeHost> nodes = new ArrayList<>();
  final List<NodeHost> observers = new ArrayList<>();
  final List<WatchdogHost> watchdogs = new ArrayList<>();
  private final List<AutoCloseable> everyHost = new ArrayList<>();
  private final List<HostLog> nodeLogs = new ArrayList<>();
  private final Path root;
  private final Settings common;
  private final ThreadingMode nodeThreads;

  /** The nodes have this id and the next one. The observer has the id after those. */
  private int firstId;

  private int build = 1;
  private int paths;
  private boolean hasSites;
  private final List<Runnable> duties = new ArrayList<>();
  private Layout layout = new Standalone();

  Cluster(Path root, int port, ClusterClock clock, ThreadingMode nodeThreads) {
    this.nodeThreads = nodeThreads;
    this.clock = clock;
    this.root = root;

    common =
        Settings.defaults()
            .with(Setting.CLUSTER, root.getFileName())
            .with(Setting.SERVICE, ChainService.class.getName())
            .with(Setting.PORT_BASE, port)
            .with(Setting.WATCHDOGS, "127.0.0.1:%s,127.0.0.1:%s".formatted(port + 50, port + 51))
            .with(Setting.IDLE, "wait")
            .with(Setting.HEARTBEAT_INTERVAL_US, 10_000)
            .with(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
            .with(Setting.STALL_TIMEOUT_MS, 500)
            .with(Setting.SESSION_TIMEOUT_MS, 600_000)
            .with(Setting.SESSION_WINDOW, SESSION_WINDOW)
            .with(Setting.MTU, 1408)
            .with(Setting.RING_SIZE, 256)
            .with(Setting.DIGEST_INTERVAL, 8)
            // The procedures must work after pruning, which the default leaves to a full disk.
            .with(Setting.RETENTION, "delete")
            .with(Setting.OUTPUT_LOG_HOURS, 24)
            .with(Setting.OUTPUT_LOG_BYTES, OUTPUT_LOG_BYTES)
            .with(Setting.JOURNAL_SEGMENT_RECORDS, SEGMENT_RECORDS)
            .with(Setting.SNAPSHOT_CPU_PERCENT, 100);
  }

  /** Makes this cluster a component of a system. Call this before any host is added. */
  void layOut(Layout component) {
    layout = component;
  }

  Layout layout() {
    return layout;
  }

  /** Makes this a cluster with two sites. Call this before any host is added. */
  void addSite() {
    hasSites = true;
  }

  Settings settings() {
    if (hasSites) {
      return common
          .with(Setting.CHANNEL, "unicast")
          .with(Setting.NODES, "0=127.0.0.1,1=127.0.0.1,2=127.0.0.1,3=127.0.0.1")
          .with(Setting.SITES, "east = 0 1 watchdog-0, west = 2 3 watchdog-1");
    }
    Settings pair =
        common.with(Setting.NODES, "%s=127.0.0.1,%s=127.0.0.1".formatted(firstId, firstId + 1));
    return layout.allowsObservers()
        ? pair.with(Setting.OBSERVERS, observerId() + "=127.0.0.1")
        : pair;
  }

  List<Integer> nodeIds() {
    return List.of(firstId, firstId + 1);
  }

  int observerId() {
    return (firstId + 2) % NodeIds.MAX;
  }

  /** Changes the settings so that the observer is a node, and the former nodes are unknown. */
  void listObserverAsNode() {
    firstId = observerId();
  }

  int build() {
    return build;
  }

  /** Installs the next build on all hosts. A process runs it from its next start. */
  void installNextBuild() {
    build++;
  }

  Path newPath(String name) {
    return root.resolve(++paths + "-" + name);
  }

  NodeHost newNode(int id) throws IOException {
    NodeHost node = new NodeHost(id, newPath("node-" + id), clock, nodeThreads, layout);
    nodeLogs.add(node.log());
    node.configure(settings());
    everyHost.add(node::close);
    return node;
  }

  /** Adds a host with an empty directory. */
  NodeHost addNode(int id) throws IOException {
    NodeHost node = newNode(id);
    (id == observerId() && !hasSites ? observers : nodes).add(node);
    return node;
  }

  /** Adds a host with an empty directory. */
  WatchdogHost addWatchdog() {
    WatchdogHost watchdog = new WatchdogHost(newPath("watchdog"), settings(), layout);
    everyHost.add(watchdog::stop);
    watchdogs.add(watchdog);
    return watchdog;
  }

  List<NodeHost> replicas() {
    return Stream.concat(nodes.stream(), observers.stream()).toList();
  }

  /** Counts an event over all nodes that the cluster has ever had. */
  long countEvents(String event) {
    return nodeLogs.stream().mapToLong(log -> log.count(event)).sum();
  }

  /** Crashes all nodes at the same moment, so that none takes over. */
  void killNodes() {
    nodes.forEach(NodeHost::crash);
    nodes.forEach(NodeHost::stop);
  }

  NodeHost peerOf(NodeHost node) {
    return nodes.get(1 - nodes.indexOf(node));
  }

  boolean hasPrimary() {
    return nodes.stream().anyMatch(node -> node.status().role() == ReplicaRole.PRIMARY);
  }

  /** Returns the primary, even if the other roles have not settled. */
  Optional<NodeHost> runningPrimary() {
    return nodes.stream()
        .filter(node -> node.isRunning() && node.status().role() == ReplicaRole.PRIMARY)
        .findFirst();
  }

  /** Starts the nodes and observers that are not running. */
  void startReplicas() throws IOException {
    for (NodeHost replica : replicas()) {
      if (!replica.isRunning()) {
        replica.start(build);
      }
    }
  }

  /** Replaces each missing node with an empty one. */
  Roles completePair() throws IOException {
    for (int id : nodeIds()) {
      if (nodes.stream().noneMatch(node -> node.id == id)) {
        addNode(id).start(build);
      }
    }
    return settle();
  }

  /** The holders of the roles. The standby is null if the primary is alone. */
  record Roles(NodeHost primary, NodeHost standby, WatchdogHost watchdog) {}

  /**
   * Waits until exactly the running nodes of the active site serve, in the view of an active
   * watchdog.
   */
  Roles settle() throws IOException {
    return awaitValue("the running nodes serve", this::roles);
  }

  Optional<Roles> roles() {
    List<NodeHost> running =
        nodes.stream().filter(node -> node.isRunning() && !node.status().isInactive()).toList();
    if (running.isEmpty()) {
      return Optional.empty();
    }
    View view = running.get(0).status().view();
    Map<ReplicaRole, NodeHost> serving = new EnumMap<>(ReplicaRole.class);
    for (NodeHost node : running) {
      ReplicaStatus status = node.status();
      ReplicaRole role = node.id == view.primaryId() ? ReplicaRole.PRIMARY : ReplicaRole.HOT;
      if (status.role() != role || !status.view().equals(view)) {
        return Optional.empty();
      }
      serving.put(role, node);
    }
    return watchdogs.stream()
        .filter(each -> view.members().size() == running.size() && each.isActiveIn(view))
        .map(
            each -> new Roles(serving.get(ReplicaRole.PRIMARY), serving.get(ReplicaRole.HOT), each))
        .findFirst();
  }

  void whileWaiting(Runnable task) {
    duties.add(task);
  }

  void await(String what, BooleanSupplier condition) throws IOException {
    WAIT.until(() -> what, this::supervise, condition::getAsBoolean);
  }

  /** Waits for a value, and fails as soon as a process does. */
  <T> T awaitValue(String what, Supplier<Optional<T>> probe) throws IOException {
    AtomicReference<T> value = new AtomicReference<>();
    await(
        what,
        () -> {
          probe.get().ifPresent(value::set);
          return value.get() != null;
        });
    return value.get();
  }

  private void supervise() throws IOException {
    for (NodeHost replica : replicas()) {
      replica.supervise();
    }
    watchdogs.forEach(WatchdogHost::supervise);
    duties.forEach(Runnable::run);
  }

  @Override
  public String toString() {
    return Stream.concat(replicas().stream(), watchdogs.stream())
        .map(Object::toString)
        .collect(Collectors.joining("\n"));
  }

  @Override
  public void close() {
    CloseHelper.closeAll(everyHost);
  }
}
