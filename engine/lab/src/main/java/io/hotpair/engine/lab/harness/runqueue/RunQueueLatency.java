package io.hotpair.engine.lab.harness.runqueue;

import java.util.Locale;

/**
 * The time that runnable threads spent waiting for a core. The machine is responsible for tail
 * latency up to these values. Any latency beyond them is caused by the program itself.
 *
 * @param p99Micros the 99th percentile of the delay that these waits would cause for an operation
 *     that arrives at a random time
 * @param maxMicros the longest single wait of any thread
 */
public record RunQueueLatency(double p99Micros, double maxMicros) {
  /** The result when the operating system provides no scheduler statistics. */
  public static final RunQueueLatency UNKNOWN = new RunQueueLatency(Double.NaN, Double.NaN);

  /** The label used in tables. */
  public static final String NAME = "run queue";

  /** An explanation of the metric for reports. */
  public static final String MEANING =
      "Run queue: how long a node or client thread was runnable but had no core. The machine causes"
          + " that part of the tail latency.";

  /** Returns whether the values were measured. Measuring needs Linux's {@code /proc}. */
  public boolean isKnown() {
    return !Double.isNaN(p99Micros);
  }

  /** Formats the values for display, or returns "unknown". */
  public String text() {
    return isKnown()
        ? String.format(Locale.ROOT, "p99 %,.0f µs  max %,.0f µs", p99Micros, maxMicros)
        : "unknown";
  }
}
