package io.hotpair.engine.harness.runqueue;

import java.util.Locale;

/**
 * For how long threads were ready to run and had no core: what an operation that comes at any
 * moment meets of it in one of a hundred cases, and the longest wait of one thread. What a tail has
 * beyond it is the program's own.
 */
public record RunQueueLatency(double p99Micros, double maxMicros) {
  /** Where the system does not tell. */
  public static final RunQueueLatency UNKNOWN = new RunQueueLatency(Double.NaN, Double.NaN);

  /** What tables call it. */
  public static final String NAME = "run queue";

  /** What to make of it, in one sentence. */
  public static final String MEANING =
      "Run queue: how long a node or client thread was runnable but had no core. The machine causes"
          + " that part of the tail latency.";

  /** Whether the system told, which it does by Linux's /proc. */
  public boolean isKnown() {
    return !Double.isNaN(p99Micros);
  }

  /** The figures for people, or "unknown". */
  public String text() {
    return isKnown()
        ? String.format(Locale.ROOT, "p99 %,.0f µs  max %,.0f µs", p99Micros, maxMicros)
        : "unknown";
  }
}
