package io.hotpair.benchmarks.system;

import io.hotpair.engine.harness.LoggedEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * Points in time of a failover, made into steps. A point that is missing is left out, and so is one
 * that lies before the one it should follow: it belongs to something else.
 */
final class FailoverSteps {
  private static final double NS_PER_US = 1_000.0;

  private final Map<String, Double> steps = new LinkedHashMap<>();
  private long lastNs;

  FailoverSteps(long startNs) {
    lastNs = startNs;
  }

  FailoverSteps to(String step, LoggedEvent event) {
    return event == null ? this : to(step, event.atNs());
  }

  FailoverSteps to(String step, long atNs) {
    if (atNs - lastNs < 0) {
      return this;
    }
    steps.put(step, (atNs - lastNs) / NS_PER_US);
    lastNs = atNs;
    return this;
  }

  /** The next answer ends the failover, whatever silence comes later. */
  FailoverSteps toAnswer(LongUnaryOperator answerAfter) {
    return to("first answer", answerAfter.applyAsLong(lastNs));
  }

  Map<String, Double> micros() {
    return steps;
  }
}
