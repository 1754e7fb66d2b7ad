package io.hotpair.benchmarks.remote;

import static io.hotpair.benchmarks.remote.SshHosts.HOSTS;
import static io.hotpair.benchmarks.remote.SshHosts.LAPTOP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.benchmarks.system.CorePlacement;
import io.hotpair.docs.SampleEngine;
import io.hotpair.engine.lab.harness.network.LinkState;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code bench hosts} from the second archive, as an ordinary user with a real sshd. */
class HostsIT {
  /**
   * So long that the processes' own time is a small part of a round trip, even on a busy machine.
   */
  private static final long DELAY_US = 25_000;

  private static final Duration TIMEOUT = Duration.ofMinutes(8);

  /** All hosts share this machine's cores, so nothing may spin, or suspect a node early. */
  private static final String BRIEF =
      "--quick --rate 100 --seconds 2 --warm-up 1 --set hotpair.patience.floor.us=1000000"
          + " --set hotpair.progress.timeout.ms=20000 --peer-idle sleep --peer-timeout-ms 2000";

  @TempDir private Path directory;
  private SshHosts hosts;
  private Path log;
  private Path report;

  @BeforeEach
  void startHosts() throws IOException {
    assumeTrue(SshHosts.isPossible(), "needs root, sshd, and network and time namespaces");
    hosts = new SshHosts(directory);
    log = directory.resolve("bench.log");
    report = hosts.home(LAPTOP).resolve("report");
  }

  @AfterEach
  void end() {
    CloseHelper.close(hosts);
  }

  private Program bench(String options, Object... more) {
    String common = "bench hosts --out report --ssh-config " + SshHosts.SHARED + "ssh_config ";
    String core = options.contains("--cores") ? "" : " --cores " + CorePlacement.SPREAD.coreOf(0);
    return hosts
        .asUser(LAPTOP, hosts.hotpair, (common + options + core).split(" ", -1), more)
        .env("HOTPAIR_CHILD_OPTIONS", "-XX:TieredStopAtLevel=1")
        .within(TIMEOUT);
  }

  @Test
  void shouldCountThreeDelaysForHotpairAndFourForThePeer() throws Exception {
    assumeTrue(Program.succeeds("chromium", "--version"), "needs chromium");
    LinkState slow = new LinkState(0, 0, 0, TimeUnit.MICROSECONDS.toNanos(DELAY_US), 0, 0);
    hosts.lab.links((from, to) -> HOSTS.contains(from) && HOSTS.contains(to), slow);
    Map<String, List<String>> before = state();
    String cores =
        " --cores " + CorePlacement.SPREAD.coreOf(0) + " --cores " + CorePlacement.SPREAD.coreOf(1);

    Process bench = bench("--host a,b,c,d " + BRIEF + cores + cores).start(log);
    awaitWhileAlive(bench, () -> TestFiles.text(log).contains(": saturation, Hotpair"));
    hosts.lab.heal();

    assertEquals(0, bench.waitFor(), () -> TestFiles.text(log));
    String output = TestFiles.text(log);

    assertEquals(before, state());
    String page = render();
    List<Double> medians = row(page, "Median latency at 100/s, µs");
    assertEquals(3, (int) (medians.get(0) / DELAY_US), output);
    assertEquals(4, (int) (medians.get(1) / DELAY_US), output);
    assertTrue(row(page, "Saturated rate, operations/s").stream().allMatch(rate -> rate > 0));
    // Only a timeout reveals a hang. A gap of hours would come from another host's clock.
    List<Double> hangsMs = row(page, "Primary hung: time without answers, ms");
    assertTrue(hangsMs.get(0) > 900 && hangsMs.get(1) > 1_800, output);
    assertTrue(Collections.max(hangsMs) < TIMEOUT.toMillis(), output);
    assertTrue(row(page, "Primary killed: time without answers, ms").get(1) > 1_800, output);
    assertEquals(List.of(0.0), row(page, "Primary killed: acknowledged operations lost"));
    assertEquals(List.of(0.0), row(page, "Primary hung: acknowledged operations lost"));

    List<String> plots =
        Pattern.compile("<svg.*?</svg>", Pattern.DOTALL)
            .matcher(page.substring(0, page.indexOf("<h2>Hosts")))
            .results()
            .map(MatchResult::group)
            .toList();
    assertEquals(3, plots.size());
    assertTrue(plots.get(0).contains("Latency by percentile") && plots.get(0).contains(">p99.9<"));
    assertTrue(plots.get(1).contains("first failover") && plots.get(2).contains("first failover"));
    plots.forEach(
        plot -> assertTrue(plot.contains(">Hotpair<") && plot.contains(">Aeron Cluster<"), plot));
    HOSTS.forEach(
        host -> assertTrue(page.contains("<td>" + hosts.lab.address(host) + "</td>"), host));
    assertTrue(page.contains("<li>Some of the hosts are one machine"));
    assertTrue(page.contains("hotpair.channel=multicast"));
    assertFalse(page.contains("This report is incomplete"));

    List<String> systems = List.of("hotpair", "aeron-cluster");
    for (int i = 0; i < systems.size(); i++) {
      try (var reader =
          new HistogramLogReader(report.resolve(systems.get(i) + "-100.hlog").toFile())) {
        Histogram run = (Histogram) reader.nextIntervalHistogram();
        assertEquals(200, run.getTotalCount());
        assertEquals(medians.get(i), run.getValueAtPercentile(50) / 1e3, 1);
      }
    }
  }

  @Test
  void shouldLeaveNothingButItsResultsAfterCtrlCDuringAHang() throws Exception {
    String odd = "it's a \"$(touch pwned)\" dir; `\\ *";
    for (String host : HOSTS) {
      hosts.asUser(host, "mkdir", odd).expect(0);
    }
    Program.of(hosts.lab.prefix("b"), "nft", "-f", "-")
        .input(
            "table ip t { chain c { type filter hook input priority 0; ip daddr 224.0.0.0/4 drop; }; }")
        .expect(0);
    Path production = startProductionCluster();
    Map<String, List<String>> before = state();
    String events = TestFiles.text(production);

    Process bench =
        bench(
                "--host a,b,trader@c --measure latency,hang "
                    + BRIEF.replace("=1000000", "=10000000"),
                "--set",
                "hotpair.warm.up=off",
                "--dir",
                odd,
                "--jar",
                ownService())
            .start(log);
    awaitWhileAlive(
        bench,
        () ->
            HOSTS.stream()
                .flatMap(host -> hosts.processes(host).stream())
                .anyMatch(stat -> stat.contains("(java) T")));
    long group = bench.children().findAny().orElseThrow().pid();
    Program.of("kill", "-INT", "--", "-" + group).expect(0);

    assertEquals(130, bench.waitFor(), () -> TestFiles.text(log));
    assertEquals(before, state());
    assertEquals(List.of(), hosts.processes(LAPTOP));
    HOSTS.forEach(host -> assertEquals(0, TestFiles.list(hosts.home(host).resolve(odd)).count()));
    assertFalse(TestFiles.text(production).substring(events.length()).contains("\"granted\""));
    String page = TestFiles.text(report.resolve("report.html"));
    for (String text :
        List.of(
            "Runs are missing for: hang.",
            "the service " + SampleEngine.class.getName(),
            "<td>Median latency at 100/s",
            "<li>Hotpair used unicast",
            "<li>a: Another Hotpair process is running",
            "<li>The client shares a host")) {
      assertTrue(page.contains(text), text);
    }
    assertFalse(page.contains("<th>Aeron Cluster"));
  }

  /** Starts the same user's cluster on host a, and returns its watchdog's event log. */
  private Path startProductionCluster() throws IOException {
    String common =
        " --set hotpair.nodes=0=127.0.0.1 --set hotpair.channel=unicast --set hotpair.patience.floor.us=20000000 --set hotpair.warm.up=off";
    for (String server :
        List.of("watchdog --create --set hotpair.dir=w", "node --set hotpair.dir=n")) {
      hosts
          .asUser("a", hosts.hotpair, (server + common).split(" ", -1))
          .start(directory.resolve("production.log"));
    }
    Path node = hosts.home("a").resolve("n/node-0-events.jsonl");
    Await.COMMANDS.until(
        () -> TestFiles.text(directory.resolve("production.log")),
        () -> Files.exists(node) && TestFiles.text(node).contains("\"sequencing\""));
    return hosts.home("a").resolve("w/watchdog-events.jsonl");
  }

  /** Returns a class path on the laptop that declares a service and its generator. */
  private String ownService() throws IOException {
    Path classes = hosts.home(LAPTOP).resolve("my classes");
    String name = SampleEngine.class.getName();
    Path file = classes.resolve(name.replace('.', '/') + ".class");
    Files.createDirectories(file.getParent());
    try (InputStream code = SampleEngine.class.getResourceAsStream(file.getFileName().toString())) {
      Files.copy(code, file);
    }
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    for (Class<?> type : List.of(ReplicatedService.class, OperationGenerator.class)) {
      Files.writeString(services.resolve(type.getName()), name);
    }
    return "my classes";
  }

  @Test
  void shouldLeaveNothingAfterTheConnectionIsLost() throws Exception {
    Map<String, List<String>> before = state();
    Process bench = bench("--host a,b,c,d --seconds 600 --warm-up 1 --rate 100").start(log);
    awaitWhileAlive(
        bench,
        () -> TestFiles.text(log).contains(": latency, Hotpair") && javaProcessesOn("b") == 2);

    hosts.lab.links((from, to) -> from.equals(LAPTOP) || to.equals(LAPTOP), LinkState.CUT);

    assertEquals(1, bench.waitFor());
    assertTrue(
        TestFiles.text(log).contains("hotpair: the connection to "), () -> TestFiles.text(log));
    Await.COMMANDS.state(this::state, before::equals);
  }

  @Test
  void shouldLeaveNothingIfAnAgentStalls() throws Exception {
    Map<String, List<String>> before = state();
    Process bench = bench("--host a,b,c,d --seconds 600 --warm-up 1 --rate 100").start(log);
    awaitWhileAlive(
        bench,
        () -> TestFiles.text(log).contains(": latency, Hotpair") && javaProcessesOn("b") == 2);

    hosts.asUser("b", "pkill", "-STOP", "-f", "^java .*HostAgent$").expect(0);

    assertEquals(1, bench.waitFor());
    assertTrue(TestFiles.text(log).contains("hotpair: b has stalled"), () -> TestFiles.text(log));
    Await.COMMANDS.state(this::state, before::equals);
  }

  private void awaitWhileAlive(Process bench, Callable<Boolean> condition) {
    Await.COMMANDS
        .within(TIMEOUT)
        .until(
            () -> TestFiles.text(log),
            () -> assertTrue(bench.isAlive(), () -> TestFiles.text(log)),
            condition);
  }

  private long javaProcessesOn(String host) {
    return hosts.processes(host).stream().filter(stat -> stat.contains("(java)")).count();
  }

  @Test
  void shouldRejectARunThatLostItsStandbyAndStopBeforeADiskIsFull() throws Exception {
    for (String host : HOSTS) {
      hosts.asRoot(host, "mount", "-o", "remount,size=3g", "/var/tmp").expect(0);
    }
    Map<String, List<String>> before = state();
    Process bench =
        bench(
                "--host a,b,c,d --dir /var/tmp --measure latency "
                    + BRIEF.replace("--seconds 2", "--seconds 15"))
            .start(log);
    awaitWhileAlive(bench, () -> isLogged("a", "\"answering\"") || isLogged("b", "\"answering\""));

    hosts.asUser("b", "pkill", "-KILL", "-f", "Hotpair node").expect(0);
    awaitWhileAlive(bench, () -> Files.exists(report.resolve("report.html")));
    hosts.asRoot("c", "mount", "-o", "remount,size=900m", "/var/tmp").expect(0);

    assertEquals(1, bench.waitFor());
    assertTrue(
        TestFiles.text(log).contains("hotpair: c: less than 1 GiB"), () -> TestFiles.text(log));
    String page = TestFiles.text(report.resolve("report.html"));
    assertTrue(
        page.contains("<li>hotpair, latency, run 1 ended early: node-1 exited"),
        () -> TestFiles.text(log));
    assertFalse(page.contains("<td>Median latency"));
    assertFalse(Files.exists(report.resolve("hotpair-100.hlog")));
    assertEquals(before, state());
  }

  private boolean isLogged(String host, String text) {
    return hosts
            .asUser(host, "grep", "-rqs", "--include=node-?-events.jsonl", text, "/var/tmp")
            .run()
            .exitCode()
        == 0;
  }

  @Test
  void shouldNameTheHostAndTheRemedy() {
    Map<String, List<String>> before = state();
    Map<String, String> errors =
        Map.of(
            "--host a,refusing,c", "ssh cannot connect to refusing (",
            "--host a,b,c --cores 0-1000", "a: this user cannot use core ",
            "--host a,b,c --dir /usr", "a: cannot create a directory in '/usr'",
            "--host a,b,c --java-home jdk", "a: ./jdk/bin/java does not exist",
            "--host a,b,a", "a and a both have the address ");
    errors.forEach((options, error) -> {
      String output = bench(options).expect(1);
      assertTrue(output.contains("\nhotpair: " + error), output);
      assertEquals(before, state());
    });
    String output = bench("--host a,b,refusing").expect(1);
    assertFalse(output.contains("Copying"), output);
    assertFalse(Files.exists(report));
  }

  /** Returns each host's process ids and files. */
  private Map<String, List<String>> state() {
    Map<String, List<String>> state = new TreeMap<>();
    for (String host : HOSTS) {
      Stream<String> processes =
          hosts.processes(host).stream().map(stat -> stat.substring(0, stat.indexOf(')') + 1));
      state.put(host, Stream.concat(processes.sorted(), hosts.files(host).stream()).toList());
    }
    return state;
  }

  /** Returns the report after its scripts have run. The browser has no network. */
  private String render() {
    return Program.of(
            "unshare",
            "--net",
            "chromium",
            "--headless=new",
            "--no-sandbox",
            "--disable-gpu",
            "--user-data-dir=" + directory.resolve("browser"),
            "--dump-dom",
            report.resolve("report.html").toUri())
        .run()
        .out();
  }

  /** Returns the values of Hotpair and its peer in a row of the report's first table. */
  private static List<Double> row(String page, String title) {
    Matcher row =
        Pattern.compile(Pattern.quote("<td>" + title + "</td>") + "<td>(.*?)</td><td>(.*?)</td>")
            .matcher(page);
    assertTrue(row.find(), title);
    return Stream.of(row.group(1), row.group(2))
        .filter(cell -> !cell.isEmpty())
        .map(cell -> Double.valueOf(cell.replace(",", "")))
        .toList();
  }
}
