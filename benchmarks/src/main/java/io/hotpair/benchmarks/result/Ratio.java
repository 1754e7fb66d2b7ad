package io.hotpair.benchmarks.result;

import io.hotpair.engine.harness.load.Latencies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Two systems beside each other, for one figure: the ratio of their medians. Runs of the same
 * number make a pair: they followed each other, so a bad hour of the machine met both. In so many
 * pairs the first system's figure was lower, and the pair ratio is the median of theirs.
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
