package io.hotpair.engine.kernel.watchdog.suspicion;

/** Measures how long a lagging position has not advanced. */
final class StallTimer {
  private long high;
  private long low;
  private long sinceNs;
  private boolean isExtended;

  /**
   * Records the current position, and returns how long the position has been lagging without any
   * change.
   *
   * @param newHigh the first part of the position, such as an epoch
   * @param newLow the second part of the position, such as a sequence number
   * @param nowNs the time on the {@link SilenceClock}
   */
  long look(boolean isBehind, long newHigh, long newLow, long nowNs) {
    if (!isBehind || newHigh != high || newLow != low) {
      high = newHigh;
      low = newLow;
      restart(nowNs);
    }
    return elapsedNs(nowNs);
  }

  long elapsedNs(long nowNs) {
    return nowNs - sinceNs;
  }

  void restart(long nowNs) {
    sinceNs = nowNs;
    isExtended = false;
  }

  /** Restarts the timer, but only once for each stall. */
  void extend(long nowNs) {
    if (!isExtended) {
      sinceNs = nowNs;
      isExtended = true;
    }
  }
}
