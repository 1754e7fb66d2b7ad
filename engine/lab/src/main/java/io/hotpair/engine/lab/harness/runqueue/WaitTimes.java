package io.hotpair.engine.lab.harness.runqueue;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * Records waits for a core, and estimates the wait that an operation arriving at a random time
 * would encounter. Not thread-safe.
 */
final class WaitTimes {
  private static final long LONGEST_NS = TimeUnit.MINUTES.toNanos(10);
  private static final int DIGITS = 3;
  private static final double NS_PER_US = 1_000.0;
  private static final double ONE_OF_A_HUNDRED = 0.01;

  private final Histogram waits = new Histogram(LONGEST_NS, DIGITS);

  /**
   * Records how long a thread waited for a core between two samples. The kernel reports only the
   * total wait time and the number of waits. If the total is longer than the sampling interval, the
   * excess must belong to a single wait that began before the interval.
   */
  void add(long waitedNs, long turns, long betweenNs) {
    if (waitedNs <= 0) {
      return;
    }
    long count = Math.max(1, turns);
    long longestNs = Math.max(waitedNs / count, waitedNs - betweenNs);
    waits.recordValue(Math.min(longestNs, LONGEST_NS));
    if (count > 1) {
      waits.recordValueWithCount((waitedNs - longestNs) / (count - 1), count - 1);
    }
  }

  /** Returns the statistics for a measured period of the given length. */
  RunQueueLatency over(long measuredNs) {
    long low = 0;
    long high = waits.getMaxValue();
    while (low < high) {
      long middle = (low + high) / 2;
      if (beyond(middle) > ONE_OF_A_HUNDRED * measuredNs) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return new RunQueueLatency(low / NS_PER_US, waits.getMaxValue() / NS_PER_US);
  }

  /**
   * Returns the total length of the periods in which a newly arriving operation would have waited
   * longer than {@code restNs}.
   */
  private double beyond(long restNs) {
    double sum = 0;
    for (HistogramIterationValue wait : waits.recordedValues()) {
      long longerNs = wait.getValueIteratedTo() - restNs;
      sum += Math.max(0, longerNs) * (double) wait.getCountAddedInThisIterationStep();
    }
    return sum;
  }
}
