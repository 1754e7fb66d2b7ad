package io.hotpair.engine.internal.counters;

import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A fixed-bucket histogram of latencies, in a buffer that other processes may read. One thread
 * writes it, without allocating.
 */
public final class WaitTimes {
  private static final long NS_PER_US = 1_000;

  private final long[] boundsNs;
  private final UnsafeBuffer counts;

  /**
   * A reading of a histogram.
   *
   * @param boundsSeconds each bucket's upper bound, which is infinite for the last bucket
   * @param counts the number of latencies in each bucket
   * @param sumNs the sum of all latencies
   */
  public record Counted(double[] boundsSeconds, long[] counts, long sumNs) {}

  /** Wraps the {@link #length} bytes at an offset. A last bucket follows the highest bound. */
  WaitTimes(long[] boundsUs, UnsafeBuffer buffer, int offset) {
    boundsNs = LongStream.of(boundsUs).map(us -> us * NS_PER_US).toArray();
    counts = new UnsafeBuffer(buffer, offset, length(boundsUs));
  }

  /** Returns the bytes that the buckets and the sum take. */
  static int length(long[] boundsUs) {
    return (boundsUs.length + 2) * Long.BYTES;
  }

  void add(long ns) {
    int bucket = 0;
    while (bucket < boundsNs.length && ns > boundsNs[bucket]) {
      bucket++;
    }
    increase(bucket, 1);
    increase(boundsNs.length + 1, ns);
  }

  private void increase(int index, long by) {
    int offset = index * Long.BYTES;
    counts.putLongRelease(offset, counts.getLong(offset) + by);
  }

  Counted read() {
    double nsPerSecond = (double) TimeUnit.SECONDS.toNanos(1);
    DoubleStream finite = LongStream.of(boundsNs).mapToDouble(ns -> ns / nsPerSecond);
    return new Counted(
        DoubleStream.concat(finite, DoubleStream.of(Double.POSITIVE_INFINITY)).toArray(),
        IntStream.rangeClosed(0, boundsNs.length)
            .mapToLong(bucket -> counts.getLong(bucket * Long.BYTES))
            .toArray(),
        counts.getLong((boundsNs.length + 1) * Long.BYTES));
  }
}
