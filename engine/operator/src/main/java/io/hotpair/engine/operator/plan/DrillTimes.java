package io.hotpair.engine.operator.plan;

import io.hotpair.engine.process.JsonReader;
import java.util.List;
import java.util.Map;

/**
 * Mean recovery times measured by a drill, in seconds.
 *
 * @param failoverS the gap in answers after a node is killed, which covers detection and promotion
 * @param rejoinS the time from a node's restart until it is a hot standby
 */
public record DrillTimes(double failoverS, double rejoinS) {
  /** Typical times on an ordinary shared machine. */
  public static final DrillTimes USUAL = new DrillTimes(0.02, 5);

  private static final double MICROS_PER_S = 1e6;
  private static final double MILLIS_PER_S = 1e3;

  /**
   * Parses the JSON result of a drill. Throws {@link IllegalArgumentException} if the drill killed
   * no node.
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
