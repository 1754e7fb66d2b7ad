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

  private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private final LongSupplier appended;
  private final NanoClock clock;
  private final RealLoad load;
  private long nextSampleNs;
  private int pauses;
  private long lastAppended;
  private long appendedNs;

  WarmUpPauses(LongSupplier appended, NanoClock clock) {
    this.appended = appended;
    this.clock = clock;
    load = new RealLoad(appended.getAsLong(), clock.nanoTime());
    nextSampleNs = clock.nanoTime() + SAMPLE_NS;
    appendedNs = clock.nanoTime();
  }

  /** Returns whether the node has had no recent record, so that the warm-up delays nobody. */
  boolean isQuiet() {
    long last = appended.getAsLong();
    if (last != lastAppended) {
      lastAppended = last;
      appendedNs = clock.nanoTime();
    }
    return clock.nanoTime() - appendedNs >= QUIET_NS;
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
