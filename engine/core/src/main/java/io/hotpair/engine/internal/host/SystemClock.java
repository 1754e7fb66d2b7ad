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

  private long offsetNs;
  private long readAtNs;

  @Override
  public long nanoTime() {
    long nowNs = System.nanoTime();
    long shownMs = TimeUnit.NANOSECONDS.toMillis(nowNs + offsetNs);
    boolean isSet = Math.abs(System.currentTimeMillis() - shownMs) > SET_MS;
    if (isSet || nowNs - readAtNs >= EXACT_INTERVAL_NS) {
      readAtNs = nowNs;
      offsetNs = SystemEpochNanoClock.INSTANCE.nanoTime() - nowNs;
    }
    return nowNs + offsetNs;
  }
}
