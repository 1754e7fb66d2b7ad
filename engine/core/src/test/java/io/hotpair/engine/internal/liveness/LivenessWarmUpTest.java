package io.hotpair.engine.internal.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LivenessWarmUpTest {
  private final List<String> reports = new ArrayList<>();
  private final LivenessWarmUp processes =
      new LivenessWarmUp(
          (node, incarnation, isHeld) -> reports.add(node + "." + incarnation + " " + isHeld));

  @Test
  void shouldReportAConnectionAndItsEnd() {
    try (processes) {
      processes.end(1, 7);
    }

    assertEquals(List.of("1.7 true", "1.7 false"), reports);
  }

  @Test
  void shouldReportTheEndEvenWithoutAServer() {
    processes.close();

    processes.end(0, 3);

    assertEquals(List.of("0.3 false"), reports);
  }
}
