package io.hotpair.engine.internal.threads;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Delays between attempts, which double up to a maximum. Not thread-safe. */
public final class Backoff {
  private final long firstNs;
  private final long maxNs;
  private long delayNs;
  private long retryAtNs;

  /** Starts at 50 ms. */
  public Backoff(long maxNs) {
    this(TimeUnit.MILLISECONDS.toNanos(50), maxNs);
  }

  public Backoff(long firstNs, long maxNs) {
    this.firstNs = firstNs;
    this.maxNs = maxNs;
  }

  /** Returns the time of the next attempt. */
  public long onFailure(long nowNs) {
    delayNs = Math.min(hasFailed() ? 2 * delayNs : firstNs, maxNs);
    retryAtNs = nowNs + delayNs;
    return retryAtNs;
  }

  public void reset() {
    delayNs = 0;
  }

  public boolean hasFailed() {
    return delayNs > 0;
  }

  /** Returns whether it is too early for another attempt. */
  public boolean isWaiting(long nowNs) {
    return hasFailed() && nowNs - retryAtNs < 0;
  }

  /** Waits for the next delay, or until the thread is unparked and the condition is false. */
  public void pause(BooleanSupplier isWanted) {
    long untilNs = onFailure(System.nanoTime());
    while (isWanted.getAsBoolean() && untilNs - System.nanoTime() > 0) {
      Thread.interrupted();
      LockSupport.parkNanos(untilNs - System.nanoTime());
    }
  }
}
