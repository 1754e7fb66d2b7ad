package io.hotpair.engine.operator.console;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a real Prometheus that scrapes the consoles and evaluates the shipped alert rules. */
class PrometheusIT {
  @TempDir private Path directory;
  private ShownSystem system;
  private RealPrometheus prometheus;

  @BeforeEach
  void start() throws IOException {
    RealPrometheus.assumeAvailable();
    system = new ShownSystem(directory);
    system.startAll();
    List<String> consoles = Stream.of(ShownSystem.WATCHDOG, "a", "b").map(system::address).toList();
    prometheus = new RealPrometheus(directory, system.onViewer(), consoles);
  }

  @AfterEach
  void end() {
    CloseHelper.closeAll(prometheus, system);
  }

  @Test
  void shouldPageForAMissingStandbyAndForADeadCluster() throws Exception {
    String serving = "hotpair:serving_nodes";
    prometheus.awaitAnswer(serving, ",\"2\"]", true);
    String metrics = system.see("curl", "-s", "http://" + system.address("a") + "/metrics");
    Program.of("promtool", "check", "metrics").input(metrics).expect(0);
    Program.of("promtool", "check", "rules", RealPrometheus.RULES).expect(0);
    String alert = RealPrometheus.firing("HotpairNoSpare");
    assertTrue(!prometheus.ask(alert).contains("HotpairNoSpare"), prometheus.ask(alert));

    system.kill("a");
    prometheus.awaitAnswer(alert, "HotpairNoSpare", true);
    prometheus.awaitAnswer(
        "hotpair_node_role{role=\"primary\",process=\"node-1\"} == 1", "node-1", true);
    prometheus.awaitAnswer("hotpair_watchdog_failover_seconds_count", ",\"1\"]", true);

    system.start("a", "node");
    prometheus.awaitAnswer(serving, ",\"2\"]", true);
    prometheus.awaitAnswer(alert, "HotpairNoSpare", false);
    // Neither node has a snapshot yet, so a restart would replay every record.
    prometheus.awaitAnswer("count(hotpair_snapshot_backlog_records > 0)", ",\"2\"]", true);
    for (String shown : dashboard()) {
      prometheus.awaitAnswer(shown, "\"result\":[{", true);
    }

    for (String host : List.of(ShownSystem.WATCHDOG, "a", "b")) {
      system.kill(host);
    }
    prometheus.awaitAnswer(
        "ALERTS{alertstate=\"firing\",cluster!=\"prod\"}", "HotpairNobodyServes", true);
  }

  private static List<String> dashboard() throws IOException {
    List<String> queries =
        RealPrometheus.dashboard().stream()
            // This system has no link, gateway or site, and a sandbox may hide the kernel's clock.
            .filter(query -> !query.matches(".*hotpair_(link|gateway|site|clock_synchronized).*"))
            .toList();
    assertTrue(queries.size() > 10, () -> "too few: " + queries);
    return queries;
  }
}
