package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AnswerListener;
import io.hotpair.engine.client.ClientContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.internal.text.JsonReader;
import io.hotpair.engine.internal.watchdog.RunningWatchdog;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.samples.TallyService;
import io.hotpair.transport.ClusterId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * A whole pair on loopback in one process: a watchdog, two replicas, each with a media driver of
 * its own.
 */
public final class PairHarness implements AutoCloseable {
  private static final long TIMEOUT_NS = 120_000_000_000L;

  /** The failure-detection timeout: long enough that a busy machine causes no false suspicion. */
  private static final long PATIENCE_NS = 1_000_000_000;

  private static final long IDLE_NS = 100_000;

  private final Path directory;
  private final Settings settings;
  private final Supplier<ReplicatedService> services;
  private final EventLog watchdogLog;
  private RunningWatchdog watchdog;
  private final Replica[] replicas;
  private final AtomicReferenceArray<Throwable> failures;

  public PairHarness(
      Path directory, String channel, int nodes, Supplier<ReplicatedService> services) {
    this(directory, channel, nodes, services, PATIENCE_NS, UnaryOperator.identity());
  }

  public PairHarness(
      Path directory,
      String channel,
      int nodes,
      Supplier<ReplicatedService> services,
      long patienceNs,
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
                .with(Setting.IDLE, "backoff")
                .with(Setting.PATIENCE_FLOOR_US, patienceNs / 1000)
                .with(Setting.PATIENCE_CEILING_US, 2 * patienceNs / 1000)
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

  /** The watchdog is gone with its disk, and another one starts with an empty directory. */
  void loseRegister() {
    watchdog.close();
    watchdog = launchWatchdog(directory.resolve("other"), false);
  }

  /** Another watchdog stands by, and the first one ends. */
  void succeedWatchdog() {
    RunningWatchdog next = launchWatchdog(directory.resolve("other"), false);
    await("it knows the pair", () -> next.view().equals(watchdog.view()));
    watchdog.close();
    watchdog = next;
  }

  /** The view in the watchdog's register. */
  View view() {
    return watchdog.view();
  }

  /** A pair with short journal segments, which are soon pruned behind snapshots. */
  static PairHarness ofPruningNodes(Path directory, UnaryOperator<Settings> changes) {
    return new PairHarness(
        directory,
        "multicast",
        2,
        TallyService::new,
        PATIENCE_NS,
        settings -> changes.apply(withShortJournals(settings)));
  }

  private static Settings withShortJournals(Settings settings) {
    return settings
        .with(Setting.JOURNAL_SEGMENT_RECORDS, 4000)
        .with(Setting.SNAPSHOT_OPERATIONS, 3000)
        .with(Setting.SNAPSHOT_PRIMARY_FACTOR, 1)
        .with(Setting.SNAPSHOT_KEEP, 1)
        .with(Setting.SNAPSHOT_CPU_PERCENT, 100)
        .with(Setting.DIGEST_INTERVAL, 256)
        // Nobody polls the client while a node is emptied, which takes long on a busy disk.
        .with(Setting.SESSION_TIMEOUT_MS, 600_000);
  }

  /** Starts every replica. */
  public PairHarness startAll() {
    for (int id = 0; id < replicas.length; id++) {
      start(id);
    }
    return this;
  }

  /** What every frame of the pair carries. */
  ClusterId cluster() {
    ClusterId cluster = new ClusterId((other, source) -> {});
    cluster.set(watchdog.clusterId());
    return cluster;
  }

  /** The settings of a node, or of a client. */
  public Settings settings(int nodeId) {
    return settings
        .with(Setting.NODE_ID, nodeId)
        .with(Setting.DIR, directory.resolve("node-" + nodeId));
  }

  private void onFailure(int nodeId, Throwable failure) {
    failures.set(nodeId, failure);
    failure.printStackTrace();
  }

  /** Why a replica stopped by itself; null if it did not. */
  Throwable failure(int nodeId) {
    return failures.get(nodeId);
  }

  public void start(int nodeId) {
    start(nodeId, UnaryOperator.identity());
  }

  /** Starts a replica whose settings are not those of the pair. */
  void start(int nodeId, UnaryOperator<Settings> changes) {
    launch(nodeId, new ReplicaContext().settings(changes.apply(settings(nodeId))));
  }

  /** Starts a replica, and has somebody told of its place. */
  public void start(int nodeId, RoleListener listener) {
    launch(nodeId, new ReplicaContext().settings(settings(nodeId)).roleListener(listener));
  }

  void launch(int nodeId, ReplicaContext context) {
    failures.set(nodeId, null);
    replicas[nodeId] =
        Replica.launch(
            context.failureHandler(failure -> onFailure(nodeId, failure)).serviceFactory(services));
  }

  public void stop(int nodeId) {
    CloseHelper.close(replicas[nodeId]);
    replicas[nodeId] = null;
  }

  /** The other node becomes primary while both live, as soon as both are members. */
  void move(HotpairClient client) {
    await("the primary moves", client, () -> isDone(watchdog.move(-1, -1)));
  }

  /** An operator has a node carry on alone, as soon as it is heard. */
  void force(int nodeId) {
    await("node " + nodeId + " is forced", () -> isDone(watchdog.force(nodeId)));
  }

  /** Whether an operator's word was carried out; false if it is too early. */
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

  /** A node's disk is replaced by an empty one. */
  void empty(int nodeId) throws IOException {
    List<Path> all;
    try (Stream<Path> files = Files.walk(journal(nodeId))) {
      all = files.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path file : all) {
      Files.delete(file);
    }
  }

  /** The oldest record that a node still has in its journal. */
  long firstSequence(int nodeId) {
    try (Stream<Path> segments = Files.list(journal(nodeId).resolve("segments"))) {
      return segments
          .map(segment -> segment.getFileName().toString())
          .filter(name -> !name.startsWith("."))
          .mapToLong(name -> Long.parseLong(name.replaceAll(".*-s(\\d+).*", "$1")))
          .min()
          .orElse(0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether a node has said that something happened since it was emptied last. */
  boolean hasEvent(int nodeId, String event) {
    try {
      return Files.readString(journal(nodeId).resolve("events.jsonl"))
          .contains("\"" + event + "\"");
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Stops a pair whose two nodes have applied the same records, and compares their states, answers
   * included.
   */
  void stopInSameState(HotpairClient client) throws IOException {
    await(
        "both nodes at the same record",
        client,
        () -> isWhole() && replicas[0].applied() == replicas[1].applied());
    int primary = primary();
    long applied = replicas[primary].applied();
    // The primary last: without it the other one would be promoted, and begin an epoch.
    stop(1 - primary);
    stop(primary);
    assertEquals(stopped(0), stopped(1));
    assertTrue(stopped(0).contains("\"applied\":" + applied));
  }

  /** What a node said when it was stopped last: its last record, and the digest after it. */
  private String stopped(int nodeId) throws IOException {
    String last = last(nodeId, "stopped");
    return last.substring(last.indexOf("\"applied\""));
  }

  private String last(int nodeId, String event) throws IOException {
    return Files.readAllLines(journal(nodeId).resolve("events.jsonl")).stream()
        .filter(line -> line.contains("\"" + event + "\"") && line.endsWith("}"))
        .reduce("", (before, line) -> line);
  }

  /** A number in the last event of that name which a node has written; 0 if there is none yet. */
  long lastNumber(int nodeId, String event, String field) {
    try {
      String last = last(nodeId, event);
      return last.isEmpty() ? 0 : (Long) JsonReader.object(last).get(field);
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

  /** Those of the nodes, but for the longest operation. */
  Settings clientSettings(int operationMaxLength) {
    return settings.with(Setting.OPERATION_MAX_LENGTH, operationMaxLength);
  }

  public static void await(String what, BooleanSupplier condition) {
    await(what, null, condition);
  }

  public static void await(String what, HotpairClient client, BooleanSupplier condition) {
    long deadlineNs = System.nanoTime() + TIMEOUT_NS;
    while (!condition.getAsBoolean()) {
      if (client == null || client.poll() == 0) {
        LockSupport.parkNanos(IDLE_NS);
      }
      if (System.nanoTime() - deadlineNs > 0) {
        throw new AssertionError("timed out: " + what);
      }
    }
  }

  @Override
  public void close() {
    for (int id = 0; id < replicas.length; id++) {
      stop(id);
    }
    CloseHelper.closeAll(watchdog, watchdogLog);
  }
}
