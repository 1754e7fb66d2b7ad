package io.hotpair.benchmarks.rig;

import java.util.ArrayList;
import java.util.List;

/** Records latency over time, in buckets of 20 ms. Use it only on the load thread. */
public final class LatencySeries {
  private static final double NS_PER_US = 1_000.0;
  private static final long ROW_NS = 20_000_000;

  private final long[] sums;
  private final long[] greatest;
  private final int[] counts;
  private int used;

  /** Creates a series for a load of the given duration. */
  public LatencySeries(long longestNs) {
    int rows = (int) Math.min(1_000_000, longestNs / ROW_NS + 2);
    sums = new long[rows];
    greatest = new long[rows];
    counts = new int[rows];
  }

  /**
   * Records an operation's latency.
   *
   * @param sinceStartNs the operation's intended send time, relative to the start of the load
   */
  public void record(long sinceStartNs, long latencyNs) {
    int row = (int) Math.min(sums.length - 1, Math.max(0, sinceStartNs / ROW_NS));
    sums[row] += latencyNs;
    greatest[row] = Math.max(greatest[row], latencyNs);
    counts[row]++;
    used = Math.max(used, row + 1);
  }

  /**
   * Returns one row per bucket: seconds since the start, mean latency in µs, maximum latency in µs,
   * and the number of answers.
   */
  public List<double[]> rows() {
    List<double[]> rows = new ArrayList<>();
    for (int i = 0; i < used; i++) {
      double seconds = (double) i * ROW_NS / 1e9;
      double mean = counts[i] == 0 ? 0 : sums[i] / (double) counts[i] / NS_PER_US;
      rows.add(new double[] {seconds, mean, greatest[i] / NS_PER_US, counts[i]});
    }
    return rows;
  }
}
