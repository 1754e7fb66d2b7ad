package io.hotpair.benchmarks.result;

import io.hotpair.engine.lab.harness.load.Latencies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A comparison of two systems on one metric. Runs with the same number form a pair. The two runs of
 * a pair are consecutive, so a period of machine noise affects both.
 *
 * @param ratio the first system's median divided by the other system's median
 * @param pairs the number of pairs
 * @param lower the number of pairs in which the first system's value was lower
 * @param ties the number of pairs with equal values
 * @param pairRatio the median of the ratios within each pair
 * @param pairRatioLow the lower end of that median's 95% confidence interval, or 0 without enough
 *     pairs
 * @param pairRatioHigh the upper end, or 0
 */
public record Ratio(
    String label,
    String figure,
    String system,
    String other,
    double ratio,
    int pairs,
    int lower,
    int ties,
    double pairRatio,
    double pairRatioLow,
    double pairRatioHigh) {
  private static final double ERROR_RATE = 0.05;

  static Ratio of(
      Spread one, Spread other, Map<Integer, Double> ownRuns, Map<Integer, Double> otherRuns) {
    int lower = 0;
    int ties = 0;
    List<Double> ratios = new ArrayList<>();
    for (Map.Entry<Integer, Double> run : ownRuns.entrySet()) {
      Double beside = otherRuns.get(run.getKey());
      if (beside != null) {
        lower += run.getValue() < beside ? 1 : 0;
        ties += run.getValue().equals(beside) ? 1 : 0;
        ratios.add(run.getValue() / beside);
      }
    }
    Collections.sort(ratios);
    int outside = maxMinority(ratios.size());
    return new Ratio(
        one.label(),
        one.figure(),
        one.system(),
        other.system(),
        one.median() / other.median(),
        ratios.size(),
        lower,
        ties,
        ratios.isEmpty() ? Double.NaN : Latencies.median(ratios),
        outside < 0 ? 0 : ratios.get(outside),
        outside < 0 ? 0 : ratios.get(ratios.size() - 1 - outside));
  }

  /**
   * Returns the largest minority that passes the two-sided sign test, or -1 if none does. That many
   * pairs also lie on each side of the confidence interval, whatever their distribution.
   */
  private static int maxMinority(int pairs) {
    double logTerm = pairs * Math.log(0.5); // the term itself underflows above a thousand pairs
    double chance = Math.exp(logTerm);
    int minority = 0;
    while (2 * chance < ERROR_RATE) {
      minority++;
      logTerm += Math.log((pairs - minority + 1.0) / minority);
      chance += Math.exp(logTerm);
    }
    return minority - 1;
  }

  /**
   * Returns whether the pairs show a difference: chance would produce such a majority in fewer than
   * one of 20 comparisons (the two-sided sign test).
   */
  public boolean pairsAgree() {
    int unequal = pairs - ties;
    return pairRatio != 1 && Math.min(lower, unequal - lower) <= maxMinority(unequal);
  }

  /**
   * Returns whether the sign test could show a difference. Five pairs all agree by chance too
   * often.
   */
  public boolean hasEnoughPairs() {
    return pairs > 5;
  }

  /** Words a ratio of the first system to another, such as "3.00 times lower". */
  public static String text(double ratio) {
    if (ratio <= 0 || !Double.isFinite(ratio)) {
      return ratio == 0 ? "lower" : "unknown";
    }
    String factor = Table.number(Math.max(ratio, 1 / ratio));
    return factor.equals("1.00")
        ? "equal"
        : factor + (ratio < 1 ? " times lower" : " times higher");
  }

  /** Words the median ratio within the pairs, and marks it if chance could explain it. */
  public String verdict() {
    String doubt = hasEnoughPairs() ? " (not significant)" : " (too few runs)";
    return text(pairs > 0 ? pairRatio : ratio) + (pairsAgree() ? "" : doubt);
  }

  /** Words the median ratio within the pairs with its confidence interval, if it has one. */
  public Optional<String> interval() {
    return pairRatioHigh > 0
        ? Optional.of(
            Table.number(pairRatio)
                + " (95%: "
                + Table.number(pairRatioLow)
                + " to "
                + Table.number(pairRatioHigh)
                + ")")
        : Optional.empty();
  }

  /** Returns the number of pairs in which the first system's value was higher. */
  public int higher() {
    return pairs - lower - ties;
  }
}
