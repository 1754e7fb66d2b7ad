package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Await;
import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a real Prometheus that scrapes the consoles and evaluates the shipped alert rules. */
class PrometheusIT {
  private static final Path MONITORING = TestFiles.HOME.resolve("engine/dist/src/main/monitoring");
  private static final Path RULES = MONITORING.resolve("alerts.yml");

  @TempDir private Path directory;
  private ShownSystem system;

  @BeforeEach
  void start() throws IOException {
    ShownSystem.assumePrograms("prometheus", "promtool", "curl");
    system = new ShownSystem(directory);
    system.startAll();
    // Shorten the alerts' pending periods from minutes to a second.
    String rules = Files.readString(RULES).replaceAll("for: \\d+m", "for: 1s");
    Files.writeString(directory.resolve("alerts.yml"), rules);
    Files.writeString(
        directory.resolve("prometheus.yml"),
        Files.readString(MONITORING.resolve("prometheus.yml"))
            .replace("interval: 5s", "interval: 1s")
            .replaceFirst(
                "targets: .*",
                "targets: ['%s', '%s', '%s']\n        labels: {cluster: prod, node: worker}"
                    .formatted(
                        system.address(ShownSystem.WATCHDOG),
                        system.address("a"),
                        system.address("b"))));
    system.view(
        "prometheus",
        "--config.file=" + directory.resolve("prometheus.yml"),
        "--storage.tsdb.path=" + directory.resolve("tsdb"),
        "--web.listen-address=127.0.0.1:9090");
  }

  @AfterEach
  void end() {

    if (system != null) {
      system.close();
    }
  }

  private String ask(String query) {
    return system.see("curl", "-sG", "127.0.0.1:9090/api/v1/query", "--data-urlencode", query);
  }

  private void awaitAnswer(String query, String part, boolean isThere) {
    assertDoesNotThrow(
        () -> Await.COMMANDS.state(() -> ask(query), answer -> answer.contains(part) == isThere),
        query);
  }

  @Test
  void shouldPageForAMissingStandbyAndForADeadCluster() throws Exception {
    String serving = "query=hotpair:serving_nodes";
    awaitAnswer(serving, ",\"2\"]", true);
    String metrics = system.see("curl", "-s", "http://" + system.address("a") + "/metrics");
    Program.of("promtool", "check", "metrics").input(metrics).expect(0);
    Program.of("promtool", "check", "rules", RULES).expect(0);
    String alert = "query=ALERTS{alertname=\"HotpairNoSpare\",alertstate=\"firing\"}";
    assertTrue(!ask(alert).contains("HotpairNoSpare"), ask(alert));

    system.kill("a");
    awaitAnswer(alert, "HotpairNoSpare", true);
    awaitAnswer(
        "query=hotpair_node_role{role=\"primary\",process=\"node-1\"} == 1", "node-1", true);
    awaitAnswer("query=hotpair_watchdog_failover_seconds_count", ",\"1\"]", true);

    system.start("a", "node");
    awaitAnswer(serving, ",\"2\"]", true);
    awaitAnswer(alert, "HotpairNoSpare", false);
    // Neither node has a snapshot yet, so a restart would replay every record.
    awaitAnswer("query=count(hotpair_snapshot_backlog_records > 0)", ",\"2\"]", true);
    for (String shown : dashboard()) {
      awaitAnswer("query=" + shown, "\"result\":[{", true);
    }

    for (String host : List.of(ShownSystem.WATCHDOG, "a", "b")) {
      system.kill(host);
    }
    awaitAnswer(
        "query=ALERTS{alertstate=\"firing\",cluster!=\"prod\"}", "HotpairNobodyServes", true);
  }

  /** Returns the dashboard's queries, rewritten to match any cluster. */
  private static List<String> dashboard() throws IOException {
    String json = Files.readString(MONITORING.resolve("grafana.json"));
    List<String> queries =
        Pattern.compile("\"expr\": \"((?:[^\"\\\\]|\\\\.)+)\"")
            .matcher(json)
            .results()
            .map(found -> found.group(1).replace("\\\"", "\"").replace("=\"$cluster\"", "=~\".+\""))
            // This system has no link, gateway or site, and a sandbox may hide the kernel's clock.
            .filter(query -> !query.matches(".*hotpair_(link|gateway|site|clock_synchronized).*"))
            .toList();
    assertTrue(queries.size() > 10, () -> "too few: " + queries);
    return queries;
  }
}
