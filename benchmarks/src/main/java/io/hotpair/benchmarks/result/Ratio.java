package io.hotpair.benchmarks.result;

import io.hotpair.engine.load.Latencies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Two systems beside each other, for one figure. Runs of the same number make a pair: they followed
 * each other, so a bad hour of the machine met both.
 *
 * @param label what was asked of both.
 * @param figure its name, with its unit.
 * @param system above the line.
 * @param other below the line.
 * @param ratio of the medians.
 * @param pairs how many there are.
 * @param lower in how many of them the first system's figure was lower.
 * @param pairRatio median of the pairs' ratios.
 */
public record Ratio(
    String label,
    String figure,
    String system,
    String other,
    double ratio,
    int pairs,
    int lower,
    double pairRatio) {
  static Ratio of(
      Spread one, Spread other, Map<Integer, Double> ownRuns, Map<Integer, Double> otherRuns) {
    int lower = 0;
    List<Double> ratios = new ArrayList<>();
    for (Map.Entry<Integer, Double> run : ownRuns.entrySet()) {
      Double beside = otherRuns.get(run.getKey());
      if (beside != null) {
        lower += run.getValue() < beside ? 1 : 0;
        ratios.add(run.getValue() / beside);
      }
    }
    return new Ratio(
        one.label(),
        one.figure(),
        one.system(),
        other.system(),
        one.median() / other.median(),
        ratios.size(),
        lower,
        ratios.isEmpty() ? Double.NaN : Latencies.median(ratios));
  }
}
