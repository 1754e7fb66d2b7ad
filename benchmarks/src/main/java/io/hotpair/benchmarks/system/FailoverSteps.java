package io.hotpair.benchmarks.system;

import io.hotpair.engine.process.eventlog.LoggedEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * Converts the timestamps of a failover into step durations. A step is omitted if its timestamp is
 * missing. It is also omitted if its timestamp precedes the previous step, because that event is
 * unrelated.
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

  /**
   * Adds the final step, which ends with the next answer. Later gaps are not part of the failover.
   */
  FailoverSteps toAnswer(LongUnaryOperator answerAfter) {
    return to("first answer", answerAfter.applyAsLong(lastNs));
  }

  Map<String, Double> micros() {
    return steps;
  }
}
