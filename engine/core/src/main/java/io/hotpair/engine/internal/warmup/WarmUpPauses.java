package io.hotpair.engine.internal.warmup;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Keeps the warm-up of the failover code out of the way of real work. On a cold JVM, the two
 * compete for the cores and the compiler. Not thread-safe.
 */
final class WarmUpPauses {
  static final long SAMPLE_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /** About ten seconds. The failover code must also get warm under a load that never ends. */
  static final int MAX_PAUSES = 500;

  private final LongSupplier appended;
  private final NanoClock clock;
  private final RealLoad load;
  private long nextSampleNs;
  private int pauses;

  WarmUpPauses(LongSupplier appended, NanoClock clock) {
    this.appended = appended;
    this.clock = clock;
    load = new RealLoad(appended.getAsLong(), clock.nanoTime());
    nextSampleNs = clock.nanoTime() + SAMPLE_NS;
  }

  /** Returns whether the caller must pause for {@link #SAMPLE_NS}, and then ask again. */
  boolean mustPause() {
    long nowNs = clock.nanoTime();
    if (nowNs - nextSampleNs >= 0) {
      nextSampleNs = nowNs + SAMPLE_NS;
      load.sample(appended.getAsLong(), false, nowNs);
    }
    if (!load.isBusy() || pauses == MAX_PAUSES) {
      return false;
    }
    pauses++;
    return true;
  }
}
