package io.hotpair.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.HostFacts;
import io.hotpair.benchmarks.result.HostsResult;
import io.hotpair.benchmarks.result.Machine;
import io.hotpair.benchmarks.result.Ratio;
import io.hotpair.benchmarks.result.RunResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostsReportTest {
  private static final String MARKUP = "<img src=x>";

  private static HostsResult result(int runs) {
    Machine machine = new Machine(MARKUP, 8, 1024, "Linux", "17", "2026-01-01T00:00:00Z", 0);
    HostFacts host =
        new HostFacts(
            MARKUP,
            "client",
            "10.0.0.1",
            List.of(1),
            machine,
            "",
            false,
            MARKUP,
            "",
            List.of(),
            "tsc",
            0);
    List<RunResult> all = new ArrayList<>();
    Map<String, Map<String, String>> settings = new LinkedHashMap<>();
    for (String system : List.of("hotpair", "aeron-cluster-100ms")) {
      settings.put(system, Map.of("time-outs", MARKUP));
      for (int run = 1; run <= runs; run++) {
        double gap = (system.equals("hotpair") ? 2_000.0 : 8_000.0) * run;
        all.add(new RunResult(system, "kill", run, Map.of("gap µs", gap), List.of(), List.of()));
      }
    }
    return new HostsResult(
        MARKUP,
        MARKUP,
        List.of(host),
        List.of(new HostsResult.Check(MARKUP, "WARN", "disk", MARKUP)),
        List.of(MARKUP),
        Map.of("kill", BenchResult.of(MARKUP, machine, settings, all)),
        List.of());
  }

  @Test
  void shouldShowMediansAndMarkARatioFromTooFewRuns() {
    assertEquals(
        List.of(
            "Primary killed: time without answers, ms",
            "4.00 (2.00 to 6.00)",
            "16.0 (8.00 to 24.0)",
            "4.00 times lower (too few runs)"),
        Summary.of(result(3)).rows().get(1));
    assertEquals("4.00 times lower", Summary.of(result(6)).rows().get(1).get(3));
  }

  @Test
  void shouldStartWithAConclusion() {
    String page = HostsReport.of(result(6));
    int at =
        page.indexOf(
            "Hotpair's pause when its primary is killed is 7.00 ms, against 28.0 for Aeron Cluster: 4.00 times lower.");
    assertTrue(at > 0 && at < page.indexOf("<table>"), Summary.conclusion(result(6))::toString);
  }

  @Test
  void shouldPrintARatioThatIsNotSignificant() {
    assertEquals(
        "2.59 times higher (not significant)",
        new Ratio("", "", "a", "b", 2.59, 6, 1, 0, 2.59, 0, 0).verdict());
    assertEquals("equal", Ratio.text(0.999));
  }

  @Test
  void shouldKeepUsersTextAsText() {
    String page = HostsReport.of(result(1));
    assertFalse(page.contains(MARKUP));
    assertTrue(page.contains("<li>&lt;img src=x&gt;</li>"));
  }
}
