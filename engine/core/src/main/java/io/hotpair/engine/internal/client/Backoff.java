package io.hotpair.engine.internal.client;

import java.util.concurrent.TimeUnit;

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
}
