package io.hotpair.engine.internal.snapshot;

import java.util.concurrent.TimeUnit;

/**
 * Schedules retries of failed background work. The delay doubles up to a limit. Not thread-safe.
 */
final class Backoff {
  private static final long FIRST_NS = TimeUnit.SECONDS.toNanos(5);
  private static final long MAX_NS = TimeUnit.MINUTES.toNanos(15);

  private long delayNs;
  private long retryAtNs;

  void onFailure(long nowNs) {
    delayNs = delayNs == 0 ? FIRST_NS : Math.min(2 * delayNs, MAX_NS);
    retryAtNs = nowNs + delayNs;
  }

  void onSuccess() {
    delayNs = 0;
  }

  /** Returns whether the last attempt failed. */
  boolean hasFailed() {
    return delayNs > 0;
  }

  /** Returns whether it is too early for another attempt. */
  boolean isWaiting(long nowNs) {
    return hasFailed() && nowNs - retryAtNs < 0;
  }
}
