package io.hotpair.benchmarks.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Computes a run's maximum latency over time. An operation that was sent during an outage is
 * counted as waiting until answers resumed. This applies even if the client abandoned the operation
 * and measured no latency. Otherwise the plot would hide failover gaps.
 */
final class TimeLine {
  private static final int SECONDS = 0;
  private static final int GREATEST_US = 2;
  private static final int ANSWERS = 3;
  private static final double US_PER_S = 1e6;
  private static final double US_PER_MS = 1e3;
  private static final double BEFORE_S = 0.3;
  private static final double AFTER_S = 1.2;

  private TimeLine() {}

  /**
   * Converts the rows of a {@link io.hotpair.benchmarks.rig.LatencySeries} to points of seconds and
   * microseconds. If there are too many rows, each point is the maximum of several rows.
   */
  static List<double[]> of(List<double[]> rows, int most) {
    double[] greatest = greatest(rows);
    int step = rows.size() / most + 1;
    List<double[]> points = new ArrayList<>();
    for (int i = 0; i < rows.size(); i += step) {
      double value = Arrays.stream(greatest, i, Math.min(rows.size(), i + step)).max().orElse(0);
      if (value > 0) {
        points.add(new double[] {rows.get(i)[SECONDS], value});
      }
    }
    return points;
  }

  /** Returns the points around a given time, as relative seconds and latency in milliseconds. */
  static List<double[]> around(double moment, List<double[]> rows) {
    return around(moment, 0, rows);
  }

  /** Like {@link #around(double, List)}, for an outage that lasts the given seconds. */
  static List<double[]> around(double moment, double seconds, List<double[]> rows) {
    return of(rows, rows.size() + 1).stream()
        .map(point -> new double[] {point[0] - moment, point[1] / US_PER_MS})
        .filter(point -> point[0] >= -BEFORE_S && point[0] <= seconds + AFTER_S)
        .toList();
  }

  private static double[] greatest(List<double[]> rows) {
    double[] greatest = new double[rows.size()];
    double answersResume = Double.NaN;
    for (int i = rows.size() - 1; i >= 0; i--) {
      double[] row = rows.get(i);
      boolean isAnswered = row[ANSWERS] > 0;
      // The row's first operation has waited longest, until the end of the outage.
      if (isAnswered) {
        answersResume = row[SECONDS] + row[GREATEST_US] / US_PER_S;
      }
      double silence = (answersResume - row[SECONDS]) * US_PER_S;
      greatest[i] = isAnswered ? row[GREATEST_US] : silence;
    }
    return greatest;
  }
}
