package io.hotpair.engine.client;

import java.util.concurrent.TimeUnit;

/** Delays between attempts: 50 ms, then twice as long each time, up to a maximum. */
final class Backoff {
  private static final long FIRST_NS = TimeUnit.MILLISECONDS.toNanos(50);

  private final long maxNs;
  private long nextNs = FIRST_NS;

  Backoff(long maxNs) {
    this.maxNs = maxNs;
  }

  long nextDelayNs() {
    long delayNs = Math.min(nextNs, maxNs);
    nextNs = 2 * delayNs;
    return delayNs;
  }

  void reset() {
    nextNs = FIRST_NS;
  }
}
