package io.hotpair.engine.operator.plan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Computes the steady-state distribution of a continuous-time Markov chain.
 *
 * <p>The algorithm eliminates states one at a time without any subtraction (Grassmann, Taksar and
 * Heyman, "Regenerative analysis and steady state distributions for Markov chains", Operations
 * Research 33(5), 1985). It therefore keeps full precision even for a state that lasts one
 * microsecond a year. Ordinary elimination would lose such a result to rounding errors.
 */
final class MarkovChain {
  private MarkovChain() {}

  /**
   * Returns the fraction of time spent in each state. Every state that is reachable from {@code
   * start} must have a path back to {@code start}.
   *
   * @param next returns a state's successors with their transition rates
   */
  static <S> Map<S, Double> steadyState(S start, Function<S, Map<S, Double>> next) {
    Map<S, Integer> indexes = new LinkedHashMap<>(Map.of(start, 0));
    List<S> states = new ArrayList<>(List.of(start));
    for (int i = 0; i < states.size(); i++) {
      for (S state : next.apply(states.get(i)).keySet()) {
        if (indexes.putIfAbsent(state, states.size()) == null) {
          states.add(state);
        }
      }
    }
    double[][] rates = new double[states.size()][states.size()];
    for (int i = 0; i < rates.length; i++) {
      double[] row = rates[i];
      next.apply(states.get(i)).forEach((state, rate) -> row[indexes.get(state)] += rate);
    }
    double[] parts = solve(rates);
    Map<S, Double> result = new LinkedHashMap<>();
    indexes.forEach((state, index) -> result.put(state, parts[index]));
    return result;
  }

  private static double[] solve(double[][] rates) {
    for (int last = rates.length - 1; last > 0; last--) {
      double out = 0;
      for (int j = 0; j < last; j++) {
        out += rates[last][j];
      }
      for (int i = 0; i < last; i++) {
        rates[i][last] /= out;
        for (int j = 0; j < last; j++) {
          rates[i][j] += rates[i][last] * rates[last][j];
        }
      }
    }
    double[] parts = new double[rates.length];
    parts[0] = 1;
    double sum = 1;
    for (int j = 1; j < parts.length; j++) {
      for (int i = 0; i < j; i++) {
        parts[j] += parts[i] * rates[i][j];
      }
      sum += parts[j];
    }
    for (int i = 0; i < parts.length; i++) {
      parts[i] /= sum;
    }
    return parts;
  }
}
