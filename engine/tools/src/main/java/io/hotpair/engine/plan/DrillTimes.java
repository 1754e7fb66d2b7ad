package io.hotpair.engine.plan;

import io.hotpair.engine.internal.text.JsonReader;
import java.util.List;
import java.util.Map;

/**
 * What a drill has measured: the mean time without an answer when a node was killed, which is
 * detection and promotion, and that from a node's start until it was hot.
 */
public record DrillTimes(double failoverS, double rejoinS) {
  /** On an ordinary machine that others use, too. */
  public static final DrillTimes USUAL = new DrillTimes(0.02, 5);

  private static final double MICROS_PER_S = 1e6;
  private static final double MILLIS_PER_S = 1e3;

  /**
   * Reads the verdict that a drill writes for machines; it is refused if no node was killed in it.
   */
  public static DrillTimes of(String json) {
    if (!(JsonReader.object(json).get("failovers") instanceof List<?> kills)) {
      throw new IllegalArgumentException("it has no \"failovers\"");
    }
    return new DrillTimes(
        mean(kills, "gapMicros") / MICROS_PER_S, mean(kills, "rejoinMillis") / MILLIS_PER_S);
  }

  private static double mean(List<?> kills, String name) {
    return kills.stream()
        .filter(each -> each instanceof Map<?, ?> map && !"watchdog".equals(map.get("role")))
        .map(each -> ((Map<?, ?>) each).get(name))
        .filter(Number.class::isInstance)
        .mapToDouble(value -> ((Number) value).doubleValue())
        .average()
        .orElseThrow(
            () -> new IllegalArgumentException("no node was killed and restarted in that drill"));
  }
}
