package io.hotpair.engine.operator.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.harness.network.NetworkLab;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Hosts in network namespaces. Their doctors are threads of the test's JVM. */
final class DoctorLab implements AutoCloseable {
  static final String A = "10.20.26.10";
  static final String B = "10.20.26.11";
  static final String WATCHDOG = "10.20.26.12";
  static final String CLIENT = "10.20.26.13";
  static final List<String> HOSTS = List.of(A, B, WATCHDOG, CLIENT);

  final Map<String, Clock> clocks = new HashMap<>();
  private final NetworkLab network = NetworkLab.bridged(HOSTS);
  private final Path directory;

  DoctorLab(Path directory) throws IOException {
    this.directory = directory;
    for (String host : HOSTS) {
      assertEquals(host, network.address(host));
      set(
          host,
          "nodes=0=" + A + ",1=" + B,
          "watchdog.host=" + WATCHDOG,
          "interface=" + host,
          "dir=" + directory.resolve(host),
          "multicast.group=239.192.71.1",
          "disk.low.bytes=0",
          "idle=wait",
          "warm.up=off",
          "patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US);
    }
    set(B, "node.id=1");
  }

  Path file(String host) {
    return directory.resolve(host + ".properties");
  }

  void set(String host, String... entries) throws IOException {
    Settings settings = Files.exists(file(host)) ? Settings.load(file(host)) : Settings.defaults();
    for (String entry : entries) {
      String[] parts = entry.split("=", 2);
      settings = settings.with("hotpair." + parts[0], parts[1]);
    }
    settings.store(file(host));
  }

  void setAll(String... entries) throws IOException {
    for (String host : HOSTS) {
      set(host, entries);
    }
  }

  void ip(String host, String arguments) {
    Program.of(network.prefix(host), "ip", arguments.split(" ")).expect(0);
  }

  void nft(String host, String rules) {
    Program.of(network.prefix(host), "nft", "-f", "-").input(rules + "\n").expect(0);
  }

  void filter(String host, String rule) {
    nft(
        host,
        "table inet faults { chain input { type filter hook input priority 0; " + rule + "; }; }");
  }

  /** Drops all inbound traffic that the rules of {@code --firewall} do not accept. */
  void closeFirewalls() {
    for (String host : HOSTS) {
      nft(
          host,
          "table inet filter { chain input { type filter hook input priority 0; policy drop; }; }\n"
              + doctor(host, "--firewall").join().out());
    }
  }

  Program hotpair(String host, String command) {
    return Program.of(
        network.prefix(host), CommandRun.launcher(), command.split(" "), "--config", file(host));
  }

  CompletableFuture<CommandRun> doctor(String host, String options) {
    List<String> arguments = new ArrayList<>(List.of(options.split(" ")));
    arguments.add("--config=" + file(host));
    CommandLine command =
        new CommandLine(new DoctorCommand(clocks.getOrDefault(host, Clock.systemUTC())));
    return CompletableFuture.supplyAsync(
        () -> {
          network.enter(host);
          StringWriter out = new StringWriter();
          StringWriter err = new StringWriter();
          command.setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
          int exitCode = command.execute(arguments.toArray(String[]::new));
          return new CommandRun(exitCode, out.toString(), err.toString());
        },
        task -> new Thread(task, "doctor " + host).start());
  }

  Map<String, CommandRun> doctors() {
    return doctors(HOSTS, "--client " + CLIENT);
  }

  Map<String, CommandRun> doctors(List<String> hosts, String options) {
    var started = hosts.stream().map(host -> doctor(host, options)).toList();
    return hosts.stream()
        .collect(Collectors.toMap(host -> host, host -> started.get(hosts.indexOf(host)).join()));
  }

  static void assertLine(CommandRun run, String... parts) {
    assertTrue(
        run.out().lines().anyMatch(line -> Stream.of(parts).allMatch(line::contains)),
        () -> "no line with " + List.of(parts) + " in " + run);
  }

  @Override
  public void close() {
    network.close();
  }
}
