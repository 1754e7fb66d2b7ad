package io.hotpair.benchmarks.rig;

import java.util.ArrayList;
import java.util.List;

/** Latency over time, in rows of some milliseconds. Load thread. */
public final class LatencySeries {
  private static final double NS_PER_US = 1_000.0;
  private static final long ROW_NS = 20_000_000;

  private final long[] sums;
  private final long[] greatest;
  private final int[] counts;
  private int used;

  /** Of a load that takes so long. */
  public LatencySeries(long longestNs) {
    int rows = (int) Math.min(1_000_000, longestNs / ROW_NS + 2);
    sums = new long[rows];
    greatest = new long[rows];
    counts = new int[rows];
  }

  /** An operation that was to be sent so long after the start took so long. */
  public void record(long sinceStartNs, long latencyNs) {
    int row = (int) Math.min(sums.length - 1, Math.max(0, sinceStartNs / ROW_NS));
    sums[row] += latencyNs;
    greatest[row] = Math.max(greatest[row], latencyNs);
    counts[row]++;
    used = Math.max(used, row + 1);
  }

  /** Seconds since the start, mean and greatest latency in µs, and answers. */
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
