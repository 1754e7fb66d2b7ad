package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.process.CommandException;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class BurstRigTest {
  private static final long SECOND_NS = 1_000_000_000;

  private final LoadPlan plan = LoadPlan.ofSeconds(100, 0, 2);
  private final LatencyLog log = new LatencyLog(plan);

  @Test
  void shouldAssignAnOperationToTheSecondInWhichItWasDue() {
    for (int i = 0; i < plan.count(); i++) {
      boolean isAnsweredInTheNextSecond = i >= 90 && i < 100;
      long usualNs = i < 100 ? 200_000 : 100_000;
      log.onLatency(plan.intendedNs(i), isAnsweredInTheNextSecond ? SECOND_NS / 2 : usualNs);
    }

    Map<String, Double> figures =
        BurstRig.compare(log.between(0, SECOND_NS), log.between(SECOND_NS, 2 * SECOND_NS));

    assertEquals(2, figures.get("p50 / steady"), 0.01);
    assertEquals(5_000, figures.get("p99 / steady"), 10);
    assertEquals(100, figures.get("steady p99 µs"), 0.1);
  }

  @Test
  void shouldNotReportARatioForASecondWithoutAnswers() {
    log.onLatency(SECOND_NS, 100_000);

    assertThrows(
        CommandException.class,
        () -> BurstRig.compare(log.between(0, SECOND_NS), log.between(0, 2 * SECOND_NS)));
  }
}
