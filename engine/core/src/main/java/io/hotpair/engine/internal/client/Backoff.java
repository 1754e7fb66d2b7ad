package io.hotpair.engine.internal.client;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Delays between attempts: 50 ms, then twice as long each time, up to a maximum. */
public final class Backoff {
  private static final long FIRST_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private final long maxNs;
  private long nextNs = FIRST_NS;

  public Backoff(long maxNs) {
    this.maxNs = maxNs;
  }

  public long nextDelayNs() {
    long delayNs = Math.min(nextNs, maxNs);
    nextNs = 2 * delayNs;
    return delayNs;
  }

  public void reset() {
    nextNs = FIRST_NS;
  }

  /** Waits for the next delay, or until the thread is unparked and the condition is false. */
  public void pause(BooleanSupplier isWanted) {
    long untilNs = System.nanoTime() + nextDelayNs();
    while (isWanted.getAsBoolean() && untilNs - System.nanoTime() > 0) {
      Thread.interrupted();
      LockSupport.parkNanos(untilNs - System.nanoTime());
    }
  }
}
