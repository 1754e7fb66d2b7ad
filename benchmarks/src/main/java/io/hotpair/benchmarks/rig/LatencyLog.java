package io.hotpair.benchmarks.rig;

import io.hotpair.engine.lab.harness.load.LoadObserver;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import org.HdrHistogram.Histogram;

/**
 * Records every latency of a load, so that periods can be selected afterwards. Allocation-free
 * during the load, and not thread-safe.
 */
final class LatencyLog implements LoadObserver {
  private static final int DIGITS = 3;

  private final long[] dueNs;
  private final long[] latenciesNs;
  private int size;

  LatencyLog(LoadPlan plan) {
    dueNs = new long[Math.toIntExact(plan.mostCount())];
    latenciesNs = new long[dueNs.length];
  }

  @Override
  public void onLatency(long intendedNs, long latencyNs) {
    dueNs[size] = intendedNs;
    latenciesNs[size++] = latencyNs;
  }

  /**
   * Returns the latencies of the operations that were due in a period, whenever they were answered.
   * Both times are relative to the start of the load, and the end is exclusive.
   */
  Histogram between(long fromNs, long toNs) {
    Histogram latencies = new Histogram(DIGITS);
    for (int i = 0; i < size; i++) {
      if (dueNs[i] >= fromNs && dueNs[i] < toNs) {
        latencies.recordValue(latenciesNs[i]);
      }
    }
    return latencies;
  }
}
