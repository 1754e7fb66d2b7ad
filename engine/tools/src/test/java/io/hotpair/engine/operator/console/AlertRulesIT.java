package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.operator.console.ScrapedCluster.Fault;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Evaluates the shipped alert rules on the console's metrics, using promtool and simulated time.
 * Each case is a separate cluster in the same Prometheus, so no cluster may mask another cluster's
 * alert.
 */
class AlertRulesIT {
  private static final Path RULES =
      TestFiles.HOME.resolve("engine/dist/src/main/monitoring/alerts.yml").toAbsolutePath();
  private static final List<String> ONE_WATCHDOG = List.of("n0", "n1", "w0");
  private static final List<String> TWO_WATCHDOGS = List.of("n0", "n1", "w0", "w1");
  private static final Pattern FIRING =
      Pattern.compile("\\{alertname=\"Hotpair(\\w+)\"(?:, cluster=\"([^\"]+)\")?");

  @TempDir private Path directory;
  private final List<ScrapedCluster> clusters = new ArrayList<>();
  private final Set<String> expected = new TreeSet<>();

  @BeforeEach
  void requirePromtool() {
    ShownSystem.assumeInstalled("promtool");
  }

  @ParameterizedTest
  @EnumSource
  void shouldAlertForEveryCombinationOfFailedHosts(Fault fault) throws Exception {
    for (List<String> hosts : List.of(ONE_WATCHDOG, TWO_WATCHDOGS)) {
      for (int mask = 0; mask < 1 << hosts.size(); mask++) {
        Set<String> hit = subset(hosts, mask);
        String name = hosts.size() + "-hosts-without-" + String.join("", hit);
        ScrapedCluster cluster = new ScrapedCluster(name, hosts, fault, hit);
        expect(cluster, alertsFor(cluster, hosts));
      }
    }
    assertEquals(expected, firingAfter(4));
  }

  private static Set<String> subset(List<String> hosts, int mask) {
    return IntStream.range(0, hosts.size())
        .filter(i -> (mask >> i & 1) != 0)
        .mapToObj(hosts::get)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<String> alertsFor(ScrapedCluster cluster, List<String> hosts) {
    if (hosts.stream().noneMatch(cluster::hasConsole)) {
      return List.of("NoConsole");
    }
    List<String> alerts = new ArrayList<>();
    long nodes = hosts.stream().filter(host -> host.startsWith("n") && cluster.runs(host)).count();
    long watchdogs =
        hosts.stream()
            .filter(host -> host.startsWith("w") && cluster.runs(host) && cluster.hasConsole(host))
            .count();
    if (nodes == 1 && cluster.hasActiveWatchdog()) {
      alerts.add("NoSpare");
    } else if (nodes < 2) {
      alerts.add("NobodyServes"); // A lone survivor waits for a watchdog to remove the other node.
    }
    if (!cluster.hasActiveWatchdog() && (nodes > 0 || watchdogs == 0)) {
      alerts.add("NoWatchdog");
    }
    if (watchdogs == 1 && hosts.equals(TWO_WATCHDOGS)) {
      alerts.add("WatchdogMissing");
    }
    return alerts;
  }

  @Test
  void shouldPageWhenNoClusterIsKnownAtAll() throws Exception {
    assertEquals(Set.of("null NoConsole"), firingAfter(4));
  }

  @Test
  void shouldAlertForTroublesOfRunningProcesses() throws Exception {
    expect(running("healthy"), List.of());
    expect(running("hangs").with("w0", "disk waits since ns", 1), List.of("DiskHangs"));
    expect(
        running("hung")
            .with("n0", "stalled ns", 6_000_000_000L)
            .with("n1", "stalled ns", 6_000_000_000L),
        List.of("NodeStalled"));
    expect(running("resumed").with("n0", "stalled ns", 0), List.of());
    expect(running("task").with("n1", "task stalled ns", 61_000_000_000L), List.of("TaskStalled"));
    expect(running("low").with("n1", "disk low", 1), List.of("DiskLow"));
    expect(running("fills").with("n0", "disk free bytes", 1_500_000_000), List.of("DiskFills"));
    expect(running("unmeasured").with("n0", "disk free bytes", 0), List.of());
    expect(running("snapshot").with("n1", "snapshot failing", 1), List.of("SnapshotFails"));
    expect(running("recovered").with("n1", "snapshot failures", 3), List.of());
    expect(running("archive").with("n0", "failing storage tasks", 1), List.of("StorageTaskFails"));
    expect(running("stale").withBackup("n0", Duration.ofDays(2)), List.of("BackupStale"));
    expect(
        running("moved").withBackup("n0", Duration.ofDays(2)).withBackup("n1", Duration.ZERO),
        List.of());
    expect(running("slow").withSlowOperations(), List.of("Slow"));
    expect(running("nervous").with("w0", "false suspicions", 9), List.of("FalseSuspicions"));
    expect(
        running("unheard").with("n1", "watchdog silent ns", 9_000_000_000L), List.of("NoWatchdog"));
    expect(
        new ScrapedCluster("never-heard", ONE_WATCHDOG, Fault.STOPPED, Set.of("n1", "w0"))
            .with("n0", "role", 1)
            .with("n0", "watchdog silent ns", Long.MAX_VALUE),
        List.of("NoWatchdog", "NobodyServes"));
    expect(
        running("only-standbys")
            .with("w0", "stands by", 1)
            .with("n0", "watchdog silent ns", Long.MAX_VALUE)
            .with("n1", "watchdog silent ns", Long.MAX_VALUE),
        List.of("NoWatchdog"));
    expect(
        running("catching-up")
            .with("n0", "members of the view", 1)
            .with("n1", "role", 2)
            .with("w0", "node 1 role", 2),
        List.of("NoSpare"));
    assertEquals(expected, firingAfter(20));
  }

  @Test
  void shouldAlertForAGatewayThatIsDownOrNotReady() throws Exception {
    expect(running("ready").withGateway(true, true), List.of());
    expect(running("cut-off").withGateway(true, false), List.of("GatewayNotReady"));
    clusters.add(running("down").withGateway(false, false));
    expected.add("null GatewayNotReady");
    assertEquals(expected, firingAfter(4));
  }

  @Test
  void shouldAlertForAGatewaysCertificatesAndRefusedFiles() throws Exception {
    for (int days : new int[] {0, 29, 31}) {
      expect(
          running("days-" + days)
              .withGatewayMetric(Metric.GATEWAY_CERTIFICATE, days * 86_400.0, "file", "keystore"),
          days < 30 ? List.of("GatewayCertificateExpires") : List.of());
    }
    Metric notApplied = Metric.GATEWAY_SETTINGS_NOT_APPLIED;
    expect(running("applied").withGatewayMetric(notApplied, 0), List.of());
    expect(
        running("refused").withGatewayMetric(notApplied, 1), List.of("GatewaySettingsNotApplied"));
    assertEquals(expected, firingAfter(4));
  }

  @Test
  void shouldPageOnlyForALinkThatIsStoppedOrBehind() throws Exception {
    List<String> behind = List.of("LinkBehind");
    expect(running("idle").withLink(0, 0, 0), List.of());
    expect(running("trickle").withLink(1, 1, 1), List.of());
    expect(running("busy").withLink(60_000_000, 3_000_000, 3_000_000), List.of());
    expect(running("busy-on-other-streams").withLink(60_000, 0, 3_000), List.of());

    expect(
        running("replaying")
            .withLink(60_000, 3_000, 3_000)
            .with("n1", "role", 2)
            .with("n1", "link trades -> clearing: held outputs", 900_000),
        List.of());
    expect(running("slow-target").withLink(60_000, 90_000, 90_000), behind);
    expect(running("stuck-while-idle").withLink(0, 1, 1), behind);
    expect(running("stuck-on-a-quiet-stream").withLink(60_000, 1, 900_000), behind);
    expect(running("stopped").withNoticeOnNodes(NoticeCode.LINK_STOPPED), List.of("LinkStopped"));
    expect(running("other-notice").withNoticeOnNodes(NoticeCode.CLOCK_SKEW), List.of());
    assertEquals(expected, firingAfter(6));
  }

  @Test
  void shouldAlertForTroublesOfTheHost() throws Exception {
    expect(running("free").withUnsynchronizedClock(), List.of("ClockUnsynchronized"));
    expect(running("deaf").withDroppedLogLines(), List.of("LogLinesDropped"));
    assertEquals(expected, firingAfter(17));
  }

  @Test
  void shouldAlertForEveryNoticeBySeverity() throws Exception {
    // The rules for these read counters, which a stalled process shows too. Other tests cover them.
    String byCounters =
        "DISK_LOW|DISK_STALLED|NODE_STALLED|STANDBY_MISSING|WATCHDOG_UNREACHABLE|TASK_STALLED|SNAPSHOT_FAILED|RETENTION_FAILED|PREALLOCATION_FAILED";
    Map<NoticeCode, String> ownRules =
        Map.of(
            NoticeCode.CLOCK_SKEW, "ClocksDiffer",
            NoticeCode.CLUSTER_TIME_AHEAD, "TimeAhead",
            NoticeCode.FILES_DELETED, "FilesDeleted",
            NoticeCode.SHARED_MEMORY_DELETED, "FilesDeleted",
            NoticeCode.FILES_MISSING, "FilesMissing",
            NoticeCode.INODES_LOW, "InodesLow",
            NoticeCode.LINK_STOPPED, "LinkStopped",
            NoticeCode.INACTIVE_NODE_MISSING, "InactiveNodeMissing");
    for (NoticeCode code : NoticeCode.values()) {
      List<String> alerts =
          switch (code.severity()) {
            case CRITICAL -> List.of(ownRules.getOrDefault(code, "CriticalNotice"));
            case WARNING -> List.of(ownRules.getOrDefault(code, "Notice"));
            case INFO -> List.of();
          };
      if (!code.name().matches(byCounters)) {
        expect(running(code.name()).withNoticeOnNodes(code), alerts);
      }
    }
    assertEquals(expected, firingAfter(17));
  }

  @Test
  void shouldPageForADeadClusterEvenIfAJobRenamesItsLabel() throws Exception {
    clusters.add(running("alive").withTargetLabel());
    clusters.add(
        new ScrapedCluster("dead", ONE_WATCHDOG, Fault.KILLED, Set.of("n0", "n1"))
            .withTargetLabel());
    assertEquals(Set.of("prod NobodyServes", "null LabelsRenamed"), firingAfter(8));
  }

  @Test
  void shouldShowRatesAtPrometheusDefaultScrapeInterval() throws Exception {
    String dashboard = Files.readString(RULES.resolveSibling("grafana.json"));
    List<String> queries =
        Pattern.compile("\"expr\": \"(.*rate\\(.*)\",")
            .matcher(dashboard)
            .results()
            .map(found -> found.group(1).replace("\\\"", "\"").replace("$cluster", "c"))
            .toList();
    assertEquals(6, queries.size());
    StringBuilder test = new StringBuilder("tests:\n- interval: 1m\n  input_series:\n");
    for (String name : List.of("operation", "stage", "gateway_round_trip")) {
      for (String series : List.of("count{", "bucket{le=\"1\",", "bucket{le=\"+Inf\",")) {
        test.append(
            "  - {series: 'hotpair_"
                + name
                + "_seconds_"
                + series
                + "cluster=\"c\"}', values: '0+60x9'}\n");
      }
    }
    test.append("  promql_expr_test:\n");
    for (String query : queries) {
      test.append(
          "  - {expr: 'count((" + query + ") > 0)', eval_time: 330s, exp_samples: [{value: 1}]}\n");
    }
    Program.of("promtool", "test", "rules", Files.writeString(directory.resolve("rates.yml"), test))
        .expect(0);
  }

  private static ScrapedCluster running(String name) {
    return new ScrapedCluster(name, TWO_WATCHDOGS, Fault.KILLED, Set.of());
  }

  private void expect(ScrapedCluster cluster, List<String> alerts) {
    clusters.add(cluster);
    alerts.forEach(alert -> expected.add(cluster.name() + " " + alert));
    cluster
        .scrape()
        .forEach((series, value) -> {
          if (series.startsWith("up{") && value == 0) {
            expected.add("null ConsoleGone");
          }
        });
  }

  /** Returns "cluster alert" for each firing alert. Each cluster is healthy at the first scrape. */
  private Set<String> firingAfter(int minutes) throws IOException {
    StringBuilder test = new StringBuilder("rule_files: ['" + RULES + "']\n");
    test.append("evaluation_interval: 1m\ntests:\n- interval: 1m\n  input_series:\n");
    for (ScrapedCluster cluster : clusters) {
      Map<String, Double> before = cluster.healthy().scrape();
      Map<String, Double> after = cluster.scrape();
      Set<String> all = new TreeSet<>(before.keySet());
      all.addAll(after.keySet());
      for (String series : all) {
        String values = values(series, before.get(series), after.get(series), minutes);
        test.append("  - {series: '" + series + "', values: '" + values + "'}\n");
      }
    }
    // Expect no samples, so that promtool prints every firing alert.
    test.append("  promql_expr_test:\n")
        .append("  - expr: 'group by (alertname, cluster) (ALERTS{alertstate=\"firing\"})'\n")
        .append("    eval_time: " + minutes + "m\n");
    Path file = Files.writeString(directory.resolve("test.yml"), test);
    Program.Result promtool = Program.of("promtool", "test", "rules", file).run();
    String output = promtool.out() + promtool.err();
    assertEquals(output.contains("got:") ? 1 : 0, promtool.exitCode(), output);
    Set<String> firing = new TreeSet<>();
    for (Matcher alert = FIRING.matcher(output); alert.find(); ) {
      firing.add(alert.group(2) + " " + alert.group(1));
    }
    return firing;
  }

  /** Formats a series in promtool's notation. A counter grows by the same amount each minute. */
  private static String values(String series, Double before, Double after, int minutes) {
    String first = before == null ? "_ " : before + " ";
    if (after == null) {
      return first + "stale";
    }
    boolean isCounter = series.contains("_total{") || series.contains("_bucket{");
    return first + after + "+" + (isCounter ? after : 0.0) + "x" + minutes;
  }
}
