package io.hotpair.fix;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.BackupContext;
import io.hotpair.engine.backup.Restore;
import io.hotpair.engine.backup.RestoreContext;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.watchdog.Watchdog;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** Runs two nodes and a gateway as killable processes, and a watchdog in the test's process. */
final class PairProcesses implements AutoCloseable {
  /**
   * A very long timeout, so that a slow node is never removed. A killed node is still detected at
   * once through its liveness connection.
   */
  private static final long FAILURE_TIMEOUT_MS = 60_000;

  private static final long HEARTBEAT_INTERVAL_US = 10_000;
  private static final Await ROLES = new Await(Duration.ofMinutes(3), Duration.ofMillis(20));

  final int port;
  private final Path directory;
  private final Class<?> nodeMain;
  private final List<String> gatewayProperties;

  private final int portBase = PortSearch.findBase(1).orElseThrow();
  private final Processes processes;
  private final int[] starts = new int[2];

  private Watchdog watchdog;
  private String gatewayName;
  private long gatewayPid;

  PairProcesses(Path directory, String... gatewayProperties) throws IOException {
    this(directory, FixNode.class, gatewayProperties);
  }

  PairProcesses(Path directory, Class<?> nodeMain, String... gatewayProperties) throws IOException {
    this.nodeMain = nodeMain;
    this.directory = directory;
    processes = new Processes(directory);
    this.gatewayProperties = List.of(gatewayProperties);
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    watchdog = Watchdog.launch(settings("watchdog").with(Setting.REGISTER_CREATE, true));
    try {
      startNode(0);
      startNode(1);
      startGateway();
      awaitFullyRedundant();
    } catch (IOException | AssertionError e) {
      close();
      throw e;
    }
  }

  private Settings settings(String name) {
    return Settings.defaults()
        .with(Setting.PORT_BASE, portBase)
        .with(Setting.PATIENCE_FLOOR_US, 1_000 * FAILURE_TIMEOUT_MS)
        .with(Setting.PROGRESS_TIMEOUT_MS, FAILURE_TIMEOUT_MS)
        .with(Setting.HEARTBEAT_INTERVAL_US, HEARTBEAT_INTERVAL_US)
        .with(Setting.DIR, directory.resolve(name));
  }

  private Settings nodeSettings(int id) {
    return settings("node-" + id).with(Setting.NODE_ID, id);
  }

  private Process start(String name, Class<?> main, String... properties) throws IOException {
    List<String> options = new ArrayList<>(List.of("-Xmx256m", "-XX:+UseSerialGC"));
    options.add("-Dhotpair.patience.floor.us=" + 1_000 * FAILURE_TIMEOUT_MS);
    options.add("-Dhotpair.progress.timeout.ms=" + FAILURE_TIMEOUT_MS);
    options.add("-Dhotpair.heartbeat.interval.us=" + HEARTBEAT_INTERVAL_US);
    options.add("-Dhotpair.port.base=" + portBase);
    options.addAll(List.of(properties));
    return processes.start(name, Program.java(options, main).receivingHangups());
  }

  private void startNode(int id) throws IOException {
    starts[id]++;

    start(
        nodeName(id),
        nodeMain,
        "-Dhotpair.node.id=" + id,
        "-Dhotpair.dir=" + directory.resolve("node-" + id));
  }

  private String nodeName(int id) {
    return "node-" + id + "-" + starts[id];
  }

  private void startGateway() throws IOException {
    List<String> properties = new ArrayList<>(gatewayProperties);
    properties.add("-Dfix.port=" + port);
    properties.add("-Dfix.sessions=ALICE,BOB,CAROL,DAVE,ERIN,FRED");
    // A test's own value comes later, and wins. This one lets no day end during a test.
    properties.addFirst("-Dfix.day.end=" + LocalTime.now(ZoneOffset.UTC).plusHours(12).withNano(0));
    properties.add("-Dfix.drop.copies=AUDIT");
    gatewayName = "gateway-" + System.nanoTime();
    gatewayPid = start(gatewayName, FixGateway.class, properties.toArray(String[]::new)).pid();
  }

  /** Returns whether the gateway has logged the text to standard error. */
  boolean hasLogged(String text) {
    return processes.output(gatewayName).contains(text);
  }

  private String role(int id) {
    Stream<String> lines = processes.output(nodeName(id)).lines();
    return lines.filter(line -> line.startsWith("fix node: ")).reduce("", (a, b) -> b);
  }

  private int primary() {
    return role(0).equals("fix node: PRIMARY") ? 0 : 1;
  }

  /** Waits until there is a primary and a hot standby. */
  void awaitFullyRedundant() {
    ROLES.until(
        () -> "roles: " + role(0) + ", " + role(1),
        () -> role(primary()).endsWith("PRIMARY") && role(1 - primary()).endsWith("HOT"));
  }

  void killPrimary() throws IOException {
    awaitFullyRedundant();
    int id = primary();
    processes.assertAlive();
    processes.kill(nodeName(id));
    startNode(id);
  }

  /** Takes a backup, and returns the step that replaces the cluster with that backup. */
  Await.Step backUp() {
    Path to = directory.resolve("backup");
    try (Backup backup =
        Backup.open(new BackupContext().settings(nodeSettings(primary())).to(to))) {
      backup.run();
    }
    return () -> {
      watchdog.close();
      RestoreContext context = new RestoreContext().from(to).watchdog(settings("watchdog"));
      for (int id = 0; id < 2; id++) {
        processes.kill(nodeName(id));
        TestFiles.delete(directory.resolve("node-" + id));
        context.node(nodeSettings(id));
      }
      TestFiles.delete(directory.resolve("watchdog"));
      Restore.run(context);
      watchdog = Watchdog.launch(settings("watchdog"));
      startNode(0);
      startNode(1);
    };
  }

  /** Kills the standby, and returns the step that kills the primary and promotes that standby. */
  Await.Step killStandby() {
    int standby = 1 - primary();
    processes.kill(nodeName(standby));
    return () -> {
      processes.kill(nodeName(1 - standby));
      startNode(standby);
      ROLES.until("the standby runs", () -> !role(standby).isEmpty());
      // It reports its first role before the watchdog knows of it.
      ROLES.until(
          "the watchdog accepts the promotion",
          () -> watchdog.force(standby).handle((done, refusal) -> refusal == null).join());
    };
  }

  void hangUpGateway() {
    Program.of("sh", "-c", "kill -HUP " + gatewayPid).expect(0);
  }

  void killGateway() throws IOException {
    processes.assertAlive();
    processes.kill(gatewayName);
    startGateway();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(processes, watchdog);
  }
}
