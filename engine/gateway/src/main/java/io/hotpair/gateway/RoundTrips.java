package io.hotpair.gateway;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A histogram of sampled round trips from the gateway to the cluster and back, since the gateway's
 * start. The gateway's thread writes it, and any thread may read it.
 */
public final class RoundTrips {
  private static final double NS_PER_S = 1e9;

  /** 10, 20, 50, 100 µs, and so on up to 5 s. */
  private static final long[] BOUNDS_NS =
      LongStream.iterate(10_000, ns -> ns * 10)
          .limit(6)
          .flatMap(ns -> LongStream.of(ns, 2 * ns, 5 * ns))
          .toArray();

  private final AtomicLongArray counts = new AtomicLongArray(BOUNDS_NS.length + 1);
  private volatile long sumNs;

  RoundTrips() {}

  @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread writes
  void add(long ns) {
    int bucket = 0;
    while (bucket < BOUNDS_NS.length && ns > BOUNDS_NS[bucket]) {
      bucket++;
    }
    counts.setRelease(bucket, counts.getPlain(bucket) + 1);
    sumNs += ns;
  }

  /** Returns each bucket's upper bound, which is infinite for the last bucket. */
  public double[] boundsSeconds() {
    DoubleStream finite = LongStream.of(BOUNDS_NS).mapToDouble(ns -> ns / NS_PER_S);
    return DoubleStream.concat(finite, DoubleStream.of(Double.POSITIVE_INFINITY)).toArray();
  }

  /** Returns the number of samples in each bucket. */
  public long[] counts() {
    return IntStream.range(0, counts.length()).mapToLong(counts::get).toArray();
  }

  /** Returns the sum of all samples. */
  public double sumSeconds() {
    return sumNs / NS_PER_S;
  }
}
