package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.samples.TallyService;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestFiles;
import io.hotpair.testing.TestTimeouts;
import io.hotpair.transport.frame.ClusterId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Runs a complete cluster on loopback in one process. It has a watchdog and two replicas, each with
 * its own media driver. A busy machine causes no failover, and the watchdog detects a stopped
 * replica through its liveness connection.
 */
public final class PairHarness implements AutoCloseable {

  private final Path directory;
  private final Settings settings;
  private final Supplier<ReplicatedService> services;
  private final EventLog watchdogLog;
  private RunningWatchdog watchdog;
  private final Replica[] replicas;
  private final AtomicReferenceArray<Throwable> failures;

  /** Creates the usual cluster: two nodes that use multicast. */
  public PairHarness(Path directory, Supplier<ReplicatedService> services) {
    this(directory, "multicast", 2, services);
  }

  PairHarness(
      Path directory, Supplier<ReplicatedService> services, UnaryOperator<Settings> changes) {
    this(directory, "multicast", 2, services, changes);
  }

  public PairHarness(
      Path directory, String channel, int nodes, Supplier<ReplicatedService> services) {
    this(directory, channel, nodes, services, UnaryOperator.identity());
  }

  public PairHarness(
      Path directory,
      String channel,
      int nodes,
      Supplier<ReplicatedService> services,
      UnaryOperator<Settings> changes) {
    this.directory = directory;
    this.services = services;
    StringBuilder hosts = new StringBuilder();
    for (int id = 0; id < nodes; id++) {
      hosts.append(id == 0 ? "" : ",").append(id).append("=127.0.0.1");
    }
    settings =
        changes.apply(
            Settings.defaults()
                .with(Setting.CHANNEL, channel)
                .with(Setting.NODES, hosts)
                .with(Setting.IDLE, "wait")
                .with(Setting.WARM_UP, "off")
                .with(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
                .with(Setting.PORT_BASE, PortSearch.findBase(1).orElseThrow()));
    try {
      watchdogLog = EventLog.open(directory.resolve("watchdog.jsonl"), "watchdog");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    watchdog = launchWatchdog(directory, true);
    replicas = new Replica[nodes];
    failures = new AtomicReferenceArray<>(nodes);
  }

  private RunningWatchdog launchWatchdog(Path itsDirectory, boolean isNew) {
    return RunningWatchdog.launch(
        WatchdogSettings.read(
            settings.with(Setting.DIR, itsDirectory).with(Setting.REGISTER_CREATE, isNew)),
        watchdogLog,
        Throwable::printStackTrace);
  }

  /**
   * Simulates the loss of the watchdog and its disk. A new watchdog starts with an empty directory.
   */
  void loseRegister() {
    watchdog.close();
    watchdog = launchWatchdog(directory.resolve("other"), false);
  }

  /** Starts a standby watchdog, and then stops the active watchdog. */
  void failOverWatchdog() {
    RunningWatchdog next = launchWatchdog(directory.resolve("other"), false);
    await("it knows the pair", () -> next.view().equals(watchdog.view()));
    watchdog.close();
    watchdog = next;
  }

  /**
   * Returns the view in the watchdog's register. The watchdog shows a view a little later than it
   * sends it, so this waits until no node has a newer one.
   */
  View view() {
    long installed =
        Stream.of(replicas)
            .filter(Objects::nonNull)
            .mapToLong(replica -> replica.status().view().version())
            .max()
            .orElse(0);
    return Await.THREADS.state(watchdog::view, view -> view.version() >= installed);
  }

  /** Creates a cluster with short journal segments, which are pruned soon after a snapshot. */
  static PairHarness ofPruningNodes(Path directory, UnaryOperator<Settings> changes) {
    return new PairHarness(
        directory, TallyService::new, settings -> changes.apply(withShortJournals(settings)));
  }

  private static Settings withShortJournals(Settings settings) {
    return settings
        .with(Setting.JOURNAL_SEGMENT_RECORDS, 4000)
        .with(Setting.SNAPSHOT_OPERATIONS, 3000)
        .with(Setting.SNAPSHOT_PRIMARY_FACTOR, 1)
        .with(Setting.SNAPSHOT_KEEP, 1)
        .with(Setting.SNAPSHOT_CPU_PERCENT, 100)
        .with(Setting.DIGEST_INTERVAL, 256)
        // The client is not polled while a node's directory is deleted, which is slow on a busy
        // disk.
        .with(Setting.SESSION_TIMEOUT_MS, 600_000);
  }

  /** Starts every replica. */
  public PairHarness startAll() {
    for (int id = 0; id < replicas.length; id++) {
      start(id);
    }
    return this;
  }

  /** Returns the cluster id that every frame carries. */
  ClusterId cluster() {
    ClusterId cluster = new ClusterId((other, source) -> {});
    cluster.set(watchdog.clusterId());
    return cluster;
  }

  /** Returns the settings for a node. A client can use them too. */
  public Settings settings(int nodeId) {
    return settings
        .with(Setting.NODE_ID, nodeId)
        .with(Setting.DIR, directory.resolve("node-" + nodeId));
  }

  private void onFailure(int nodeId, Throwable failure) {
    failures.set(nodeId, failure);
    failure.printStackTrace();
  }

  /** Returns the failure that stopped a replica, or null. */
  Throwable failure(int nodeId) {
    return failures.get(nodeId);
  }

  public void start(int nodeId) {
    start(nodeId, UnaryOperator.identity());
  }

  /** Starts a replica with modified settings. */
  void start(int nodeId, UnaryOperator<Settings> changes) {
    launch(nodeId, new ReplicaContext().settings(changes.apply(settings(nodeId))));
  }

  /** Starts a replica with a role listener. */
  public void start(int nodeId, RoleListener listener) {
    launch(nodeId, new ReplicaContext().settings(settings(nodeId)).roleListener(listener));
  }

  void launch(int nodeId, ReplicaContext context) {
    failures.set(nodeId, null);
    replicas[nodeId] =
        Replica.launch(
            context.failureHandler(failure -> onFailure(nodeId, failure)).serviceFactory(services));
  }

  /** Starts a replica that cannot create a second service instance. */
  void launchWithoutFactory(int nodeId) {
    failures.set(nodeId, null);
    replicas[nodeId] =
        Replica.launch(
            new ReplicaContext()
                .settings(settings(nodeId))
                .failureHandler(failure -> onFailure(nodeId, failure))
                .service(services.get()));
  }

  public void stop(int nodeId) {
    CloseHelper.close(replicas[nodeId]);
    replicas[nodeId] = null;
  }

  /** Performs a switchover as soon as both nodes are members. */
  void move(HotpairClient client) {
    await("the primary moves", client::poll, () -> isDone(watchdog.move(-1, -1)));
  }

  /** Performs a forced promotion as soon as the watchdog receives the node's heartbeats. */
  void force(int nodeId) {
    await("node " + nodeId + " is forced", () -> isDone(watchdog.force(nodeId)));
  }

  /** Returns whether an operator's command was carried out, or false if it came too early. */
  private static boolean isDone(CompletableFuture<View> word) {
    try {
      word.join();
      return true;
    } catch (CompletionException e) {
      if (e.getCause() instanceof IllegalStateException) {
        return false;
      }
      throw e;
    }
  }

  public Replica replica(int nodeId) {
    return replicas[nodeId];
  }

  public Path journal(int nodeId) {
    return directory.resolve("node-" + nodeId);
  }

  /** Empties a node's directory, as if its disk were replaced. */
  void empty(int nodeId) throws IOException {
    TestFiles.delete(journal(nodeId));
  }

  /** Returns the sequence number of the oldest record in a node's journal. */
  long firstSequence(int nodeId) {
    return TestFiles.list(journal(nodeId).resolve("segments"))
        .map(segment -> segment.getFileName().toString())
        .filter(name -> !name.startsWith("."))
        .mapToLong(name -> Long.parseLong(name.replaceAll(".*-s(\\d+).*", "$1")))
        .min()
        .orElse(0);
  }

  /** Returns whether a node has logged an event since its directory was last emptied. */
  boolean hasEvent(int nodeId, String event) {
    try {
      return Files.readString(journal(nodeId).resolve("events.jsonl"))
          .contains("\"" + event + "\"");
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Waits until both nodes have applied the same records. Then stops them, and compares their
   * digests, which cover the state and the answers.
   */
  void stopInSameState(HotpairClient client) throws IOException {
    await(
        "both nodes at the same record",
        client::poll,
        // A node sends an answer before it publishes that the record is applied.
        () ->
            isWhole()
                && replicas[0].applied() == replicas[1].held()
                && replicas[1].applied() == replicas[0].held());
    int primary = primary();
    long applied = replicas[primary].applied();
    // Stop the primary last. Otherwise the standby would be promoted and start a new epoch.
    stop(1 - primary);
    stop(primary);
    assertEquals(stopped(0), stopped(1));
    assertTrue(stopped(0).contains("\"applied\":" + applied));
  }

  /** Returns the last applied record and the digest from a node's latest "stopped" event. */
  private String stopped(int nodeId) throws IOException {
    String last = last(nodeId, "stopped");
    return last.substring(last.indexOf("\"applied\""));
  }

  private String last(int nodeId, String event) throws IOException {
    return Files.readAllLines(journal(nodeId).resolve("events.jsonl")).stream()
        .filter(line -> line.contains("\"" + event + "\"") && line.endsWith("}"))
        .reduce("", (before, line) -> line);
  }

  /** Returns a field of an event that has it. The value must be a number or a single word. */
  static String field(String event, String name) {
    Matcher value = Pattern.compile("\"" + name + "\":\"?([-\\w]+)").matcher(event);
    assertTrue(value.find(), () -> "no " + name + " in " + event);
    return value.group(1);
  }

  /**
   * Returns a numeric field of a node's latest event with this name, or 0 if there is no such event
   * yet.
   */
  long lastNumber(int nodeId, String event, String field) {
    try {
      String last = last(nodeId, event);
      return last.isEmpty() ? 0 : Long.parseLong(field(last, field));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public int primary() {
    for (int id = 0; id < replicas.length; id++) {
      if (replicas[id] != null && replicas[id].role() == ReplicaRole.PRIMARY) {
        return id;
      }
    }
    return -1;
  }

  public boolean isWhole() {
    int hot = 0;
    for (Replica replica : replicas) {
      hot += replica != null && replica.role() == ReplicaRole.HOT ? 1 : 0;
    }
    return primary() >= 0 && hot == replicas.length - 1;
  }

  public HotpairClient connect(AnswerListener listener) {
    return connect(listener, UnaryOperator.identity());
  }

  HotpairClient connect(AnswerListener listener, UnaryOperator<ClientContext> adjust) {
    return HotpairClient.connect(
        adjust.apply(new ClientContext().settings(settings).listener(listener)));
  }

  /** Returns the nodes' settings with a different maximum operation length. */
  Settings clientSettings(int operationMaxLength) {
    return settings.with(Setting.OPERATION_MAX_LENGTH, operationMaxLength);
  }

  @Override
  public void close() {
    for (int id = 0; id < replicas.length; id++) {
      stop(id);
    }
    CloseHelper.closeAll(watchdog, watchdogLog);
  }
}
