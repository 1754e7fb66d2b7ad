package io.hotpair.engine.kernel.watchdog.suspicion;

/**
 * Learns a stall that keeps causing false suspicions, such as a regular garbage collection. It may
 * come too rarely for the {@link Penalty} and for the {@link TimeoutEstimator}'s quantile.
 */
final class RecurringStall {
  /** The stall itself is known, so it needs less margin than an estimate. */
  private static final double MARGIN = 1.5;

  private final long memoryNs;
  private final long ceilingNs;
  private long lengthNs;
  private long lastNs;
  private boolean hasRecurred;

  RecurringStall(WatchdogTimings timings) {
    memoryNs = 2 * timings.patienceWindowNs();
    ceilingNs = timings.patienceCeilingNs();
  }

  void onGap(long gapNs, boolean wasSuspected, long nowNs) {
    if (nowNs - lastNs > memoryNs) {
      lengthNs = 0;
      hasRecurred = false;
    }
    if (gapNs >= ceilingNs) {
      return; // no timeout would tolerate it
    }
    if (wasSuspected) {
      hasRecurred = lengthNs > 0;
      lengthNs = Math.max(lengthNs, gapNs);
      lastNs = nowNs;
    } else if (hasRecurred && gapNs > lengthNs / 2) {
      lastNs = nowNs;
    }
  }

  /** Returns the timeout that tolerates the stall, or 0 if no stall recurs. */
  long timeoutNs() {
    return hasRecurred ? (long) (MARGIN * lengthNs) : 0;
  }
}
