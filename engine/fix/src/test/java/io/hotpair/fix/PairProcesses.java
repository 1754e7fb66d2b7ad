package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.PortSearch;
import io.hotpair.engine.watchdog.Watchdog;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs two nodes and a gateway as killable processes, and a watchdog in the test's process. */
final class PairProcesses implements AutoCloseable {
  /**
   * A very long timeout, so that a slow node is never removed. A killed node is still detected at
   * once through its liveness connection.
   */
  private static final long FAILURE_TIMEOUT_MS = 60_000;

  private static final long HEARTBEAT_INTERVAL_US = 10_000;

  final int port;
  private final Path directory;
  private final List<String> gatewayProperties;
  private final Path home = Path.of(System.getProperty("hotpair.home", "."));
  private final int portBase = PortSearch.findBase(1).orElseThrow();
  private final Watchdog watchdog;
  private final Process[] nodes = new Process[2];
  private final int[] starts = new int[2];
  private Process gateway;
  private String gatewayName;

  PairProcesses(Path directory, String... gatewayProperties) throws IOException {
    this.directory = directory;
    this.gatewayProperties = List.of(gatewayProperties);
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    watchdog =
        Watchdog.launch(
            Settings.defaults()
                .with(Setting.PORT_BASE, portBase)
                .with(Setting.PATIENCE_FLOOR_US, 1_000 * FAILURE_TIMEOUT_MS)
                .with(Setting.PROGRESS_TIMEOUT_MS, FAILURE_TIMEOUT_MS)
                .with(Setting.HEARTBEAT_INTERVAL_US, HEARTBEAT_INTERVAL_US)
                .with(Setting.DIR, directory.resolve("watchdog"))
                .with(Setting.REGISTER_CREATE, true));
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

  private Process start(String name, Class<?> main, String... properties) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(System.getProperty("hotpair.java", "java"));
    command.add("@" + home.resolve(".mvn/java-options"));
    command.add("-Xmx256m");
    command.add("-XX:+UseSerialGC");
    command.add("-XX:TieredStopAtLevel=1");
    command.add("-Dhotpair.patience.floor.us=" + 1_000 * FAILURE_TIMEOUT_MS);
    command.add("-Dhotpair.progress.timeout.ms=" + FAILURE_TIMEOUT_MS);
    command.add("-Dhotpair.heartbeat.interval.us=" + HEARTBEAT_INTERVAL_US);
    command.add("-Dhotpair.port.base=" + portBase);
    command.addAll(List.of(properties));
    command.add("-cp");
    command.add(System.getProperty("java.class.path"));
    command.add(main.getName());
    File log = directory.resolve(name + ".log").toFile();
    return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log).start();
  }

  private void startNode(int id) throws IOException {
    starts[id]++;
    nodes[id] =
        start(
            nodeName(id),
            FixNode.class,
            "-Dhotpair.node.id=" + id,
            "-Dhotpair.dir=" + directory.resolve("node-" + id));
  }

  private String nodeName(int id) {
    return "node-" + id + "-" + starts[id];
  }

  private void startGateway() throws IOException {
    List<String> properties = new ArrayList<>(gatewayProperties);
    properties.add("-Dfix.port=" + port);
    properties.add("-Dfix.sessions=ALICE,BOB,CAROL");
    properties.add("-Dfix.drop.copies=AUDIT");
    gatewayName = "gateway-" + System.nanoTime();
    gateway = start(gatewayName, FixGateway.class, properties.toArray(String[]::new));
  }

  /** Returns whether the gateway has logged the text to standard error. */
  boolean hasLogged(String text) {
    try {
      return Files.readString(directory.resolve(gatewayName + ".log")).contains(text);
    } catch (IOException e) {
      return false;
    }
  }

  private String role(int id) {
    try {
      List<String> lines = Files.readAllLines(directory.resolve(nodeName(id) + ".log"));
      return lines.stream().filter(line -> line.startsWith("fix node: ")).reduce("", (a, b) -> b);
    } catch (IOException e) {
      return "";
    }
  }

  private int primary() {
    return role(0).equals("fix node: PRIMARY") ? 0 : 1;
  }

  /** Waits until there is a primary and a hot standby. */
  void awaitFullyRedundant() {
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(180);
    while (!role(primary()).endsWith("PRIMARY") || !role(1 - primary()).endsWith("HOT")) {
      assertTrue(System.nanoTime() < deadlineNs, () -> "roles: " + role(0) + ", " + role(1));
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  private static void kill(Process process) throws InterruptedException {
    assertTrue(process.isAlive(), "it has ended by itself");
    process.destroyForcibly().waitFor();
  }

  void killPrimary() throws IOException, InterruptedException {
    awaitFullyRedundant();
    int id = primary();
    kill(nodes[id]);
    startNode(id);
  }

  void killGateway() throws IOException, InterruptedException {
    kill(gateway);
    startGateway();
  }

  @Override
  public void close() {
    for (Process process : new Process[] {gateway, nodes[0], nodes[1]}) {
      if (process != null) {
        process.destroyForcibly().onExit().join();
      }
    }
    watchdog.close();
  }
}
