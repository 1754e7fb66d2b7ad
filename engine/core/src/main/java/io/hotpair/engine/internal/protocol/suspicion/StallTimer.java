package io.hotpair.engine.internal.protocol.suspicion;

/** Measures how long a lagging position has not advanced. */
final class StallTimer {
  private long high;
  private long low;
  private long sinceNs;

  /**
   * Updates the two-part position, and returns how long it has been behind without changing. Pass
   * the time from {@link SilenceClock}.
   */
  long look(boolean isBehind, long newHigh, long newLow, long nowNs) {
    if (!isBehind || newHigh != high || newLow != low) {
      high = newHigh;
      low = newLow;
      sinceNs = nowNs;
    }
    return nowNs - sinceNs;
  }

  void restart(long nowNs) {
    sinceNs = nowNs;
  }
}
