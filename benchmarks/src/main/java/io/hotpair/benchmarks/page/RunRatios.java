package io.hotpair.benchmarks.page;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Ratio;
import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.result.Table;
import io.hotpair.engine.lab.harness.load.Latencies;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares two systems in each run by itself. The slices or faults of one run share their
 * processes, so their pairs can agree although another launch gives the opposite result.
 */
final class RunRatios {
  private static final Pattern RUNS = Pattern.compile("--runs ([0-9]+)");

  private RunRatios() {}

  /**
   * Words each run's ratio of medians, or returns "" unless several runs have several values each.
   * A factor below 1 contradicts the direction of the ratio over all runs.
   */
  static String text(BenchResult result, Ratio overall) {
    Matcher option = RUNS.matcher(result.command());
    int runs = option.find() ? Integer.parseInt(option.group(1)) : 1;
    List<Double> own = values(result, overall, overall.system());
    List<Double> other = values(result, overall, overall.other());
    int each = own.size() / runs;
    if (runs == 1 || each < 2 || own.size() != each * runs || other.size() != own.size()) {
      return "";
    }
    StringJoiner factors = new StringJoiner(", ", " (runs: ", ")");
    for (int from = 0; from < own.size(); from += each) {
      double ratio =
          Latencies.median(own.subList(from, from + each))
              / Latencies.median(other.subList(from, from + each));
      factors.add(Table.number(overall.ratio() < 1 ? 1 / ratio : ratio));
    }
    return factors.toString();
  }

  private static List<Double> values(BenchResult result, Ratio overall, String system) {
    return result.runs().stream()
        .filter(it -> it.system().equals(system) && it.label().equals(overall.label()))
        .filter(it -> it.figures().containsKey(overall.figure()))
        .sorted(Comparator.comparingInt(RunResult::run))
        .map(it -> it.figures().get(overall.figure()))
        .toList();
  }
}
