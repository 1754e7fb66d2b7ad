package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.testing.Await;
import io.hotpair.testing.Processes;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import io.hotpair.testing.TestTimeouts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * A cluster of real processes with a console on each host. Each host has its own network namespace,
 * and an extra viewer host queries the consoles.
 */
final class ShownSystem implements AutoCloseable {
  static final String WATCHDOG = "watchdog";
  private static final String VIEWER = "viewer";
  private static final int PORT = 8420;
  private static final int GATEWAY_PORT = 9871;

  private final NetworkLab lab;
  private final Path file;
  private final Processes processes;

  ShownSystem(Path directory) throws IOException {
    processes = new Processes(directory);
    lab = NetworkLab.bridged(List.of(WATCHDOG, "a", "b", VIEWER));
    file = directory.resolve("system.properties");
    Files.write(
        file,
        List.of(
            "system.name = shown",
            "system.hosts = a=" + lab.address("a") + ", b=" + lab.address("b"),
            "system.components = matching",
            "component.matching.service = orderbook",
            "hotpair.watchdog.host = " + lab.address(WATCHDOG),
            "hotpair.console.gateways = " + gatewayAddress(),
            "hotpair.idle = wait",
            "hotpair.patience.floor.us = " + TestTimeouts.FAILURE_DETECTION_US,
            "hotpair.dir = " + directory.resolve("data")));
  }

  /** Skips the test if a required program is not installed or a network lab cannot be created. */
  static void assumePrograms(String... programs) {
    assumeInstalled(programs);
    NetworkLab.whyUnavailable().ifPresent(why -> assumeTrue(false, why));
  }

  static void assumeInstalled(String... programs) {
    for (String program : programs) {
      boolean isThere =
          Stream.of(System.getenv("PATH").split(File.pathSeparator))
              .anyMatch(each -> Files.isExecutable(Path.of(each, program)));
      assumeTrue(isThere, program + " is not installed");
    }
  }

  void startAll() throws IOException {
    start(WATCHDOG, WATCHDOG, "--create");
    start("a", "node");
    start("b", "node");
    for (String host : List.of(WATCHDOG, "a", "b")) {
      startConsole(host);
    }
  }

  /** Starts a watchdog or a node on its own host. */
  void start(String host, String command, String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(command, "--system", file.toString()));
    arguments.add("--set=hotpair.interface=" + lab.address(host));
    if (!host.equals(WATCHDOG)) {
      arguments.addAll(List.of("--host", host));
    }
    arguments.addAll(List.of(options));
    startJava(host, host, arguments);
  }

  /** Sends operations from the viewer host, and waits for their answers. */
  void load(int count) {
    Program.of(
            lab.prefix(VIEWER),
            CommandRun.launcher(),
            List.of(
                "load",
                "--system=" + file,
                "--component=matching",
                "--set=hotpair.interface=" + lab.address(VIEWER),
                "--rate=2000",
                "--count=" + count))
        .expect(0);
  }

  /** Starts a gateway on the watchdog's host. */
  void startGateway() throws IOException {
    startJava(
        "gateway",
        WATCHDOG,
        List.of(
            "gateway",
            "--system=" + file,
            "--component=matching",
            "--set=hotpair.interface=" + lab.address(WATCHDOG),
            "--set=hotpair.gateway.users=alice=session:alice",
            "--set=hotpair.gateway.status.listen=" + gatewayAddress()));
    Await.PROCESSES.state(() -> processes.output("gateway"), text -> text.contains("/status"));
  }

  /** Starts a client that sends one operation after another through the gateway. */
  void startGatewayClient() throws IOException {
    String script =
        """
        from hotpair_client import Client, Login
        client = Client([("127.0.0.1", 9870)], Login("alice"))
        while True:
            client.send(bytes(8))
            client.receive()
        """;
    processes.start(
        "client",
        Program.of(lab.prefix(WATCHDOG), "python3", "-B", "-c", script)
            .env("PYTHONPATH", TestFiles.HOME.resolve("docs/gateway")));
  }

  String gatewayAddress() {
    return lab.address(WATCHDOG) + ":" + GATEWAY_PORT;
  }

  void startConsole(String host) throws IOException {
    List<String> options =
        List.of("--host", host, "--listen", lab.address(host), "--port", "" + PORT);
    List<String> arguments = new ArrayList<>(List.of("console", "--system", file.toString()));
    arguments.addAll(options);
    startJava("console on " + host, host, arguments);
  }

  private void startJava(String name, String host, List<String> arguments) throws IOException {
    processes.start(name, Program.of(lab.prefix(host), CommandRun.launcher(), arguments));
  }

  void kill(String name) {
    processes.kill(name);
  }

  String address(String host) {
    return lab.address(host) + ":" + PORT;
  }

  /** Returns the command that runs a program on the viewer host. */
  List<String> onViewer() {
    return lab.prefix(VIEWER);
  }

  /** Runs a program on the viewer host, and returns its output. */
  String see(String... command) {
    return Program.of(lab.prefix(VIEWER), command).run().out();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(processes, lab);
  }
}
