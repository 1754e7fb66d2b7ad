package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.harness.load.LoadResult;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;

/**
 * Counts the operations that were late although no fault delayed them. Their latency is time spent
 * in a queue, so it depends on the length of the drill and says nothing about Hotpair.
 *
 * @param judged the number of operations that no fault delayed
 * @param late how many of those operations were late
 */
public record Saturation(long judged, long late) {
  /** The value of an answer time if the operation was never answered. */
  static final long UNANSWERED = Long.MAX_VALUE;

  private static final long LATE_MS = 50;
  private static final long LATE_NS = TimeUnit.MILLISECONDS.toNanos(LATE_MS);

  /** The queue behind an outage may take this many times the outage's length to drain. */
  private static final int DRAIN_FACTOR = 2;

  /** A period in which a kill or a fault may have delayed answers. */
  record Outage(long fromNs, long toNs) {
    private boolean delays(long intendedNs) {
      long drainedNs = toNs + DRAIN_FACTOR * (toNs - fromNs) + LATE_NS;
      return intendedNs >= fromNs - LATE_NS && intendedNs <= drainedNs;
    }
  }

  /**
   * Judges the operations with the numbers {@code first} to {@code last}.
   *
   * @param intendedNs returns an operation's intended send time
   * @param answeredNs returns the time of an operation's answer, or {@link #UNANSWERED}
   */
  static Saturation of(
      long first,
      long last,
      LongUnaryOperator intendedNs,
      LongUnaryOperator answeredNs,
      List<Outage> outages) {
    long judged = 0;
    long late = 0;
    for (long number = first; number <= last; number++) {
      long dueNs = intendedNs.applyAsLong(number);
      long atNs = answeredNs.applyAsLong(number);
      // The verdict reports unanswered operations as lost.
      if (atNs != UNANSWERED && outages.stream().noneMatch(outage -> outage.delays(dueNs))) {
        judged++;
        late += atNs - dueNs > LATE_NS ? 1 : 0;
      }
    }
    return new Saturation(judged, late);
  }

  /** Returns whether the median is queueing time. */
  boolean isSaturated() {
    return late * 2 > judged;
  }

  /** Returns whether the 99th percentile is queueing time. */
  boolean isTailSaturated() {
    return late * 100 > judged;
  }

  double latePercent() {
    return judged == 0 ? 0 : 100.0 * late / judged;
  }

  /** Returns the summary's lines on latency, without the percentiles that are queueing time. */
  List<String> describe(LoadResult load) {
    String lateness =
        format("%.0f%% of the operations waited over %d ms", latePercent(), LATE_MS)
            + ", apart from faults";
    if (isSaturated()) {
      return List.of(
          "SATURATED: this machine cannot run the service at this rate: " + lateness,
          "no latency is shown, because it would measure the queue: stop other work, or lower"
              + " --rate");
    }
    String median =
        format(
            "latency at %,.0f/s, from the intended send time: p50 %,.0f µs",
            load.measuredRate(), load.latencyMicros(50));
    if (isTailSaturated()) {
      return List.of(
          median,
          "no tail latency is shown, because the machine was saturated at times: " + lateness);
    }
    String tail =
        format(
            "  p99 %,.0f µs  p99.9 %,.0f µs  max %,.0f µs",
            load.latencyMicros(99), load.latencyMicros(99.9), load.latencyMicros(100));
    return List.of(median + tail);
  }

  private static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}
