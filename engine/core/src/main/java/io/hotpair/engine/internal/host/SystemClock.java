package io.hotpair.engine.internal.host;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;

/**
 * The host's wall clock. Reading the exact time allocates, so this class reads it only once a
 * second, and whenever the clock has been stepped. Between readings, the time is extrapolated with
 * the monotonic clock. Not thread-safe.
 */
final class SystemClock implements EpochNanoClock {
  private static final long EXACT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long SET_MS = 2;

  private static final int TRIES = 3;

  /** A slower reading was probably interrupted. */
  private static final long READING_NS = 20_000;

  private final EpochNanoClock exact;
  private long offsetNs;
  private long readAtNs;

  SystemClock() {
    this(SystemEpochNanoClock.INSTANCE);
  }

  SystemClock(EpochNanoClock exact) {
    this.exact = exact;
  }

  @Override
  public long nanoTime() {
    long nowNs = System.nanoTime();
    long shownMs = TimeUnit.NANOSECONDS.toMillis(nowNs + offsetNs);
    boolean isSet = Math.abs(System.currentTimeMillis() - shownMs) > SET_MS;
    if (isSet || nowNs - readAtNs >= EXACT_INTERVAL_NS) {
      readAtNs = nowNs;
      offsetNs = readOffsetNs();
    }
    return nowNs + offsetNs;
  }

  /** Uses the fastest reading. A pause makes the result too early, and never too late (E1). */
  private long readOffsetNs() {
    long bestNs = Long.MAX_VALUE;
    long bestOffsetNs = 0;
    for (int i = 0; i < TRIES && bestNs > READING_NS; i++) {
      long beforeNs = System.nanoTime();
      long epochNs = exact.nanoTime();
      long afterNs = System.nanoTime();
      if (afterNs - beforeNs < bestNs) {
        bestNs = afterNs - beforeNs;
        bestOffsetNs = epochNs - afterNs;
      }
    }
    return bestOffsetNs;
  }
}
