package io.hotpair.engine.internal.protocol.suspicion;

/** How long a position that is behind has not moved. */
final class StallTimer {
  private long high;
  private long low;
  private long sinceNs;

  /**
   * For how long a position of two parts has been behind without moving, by the time that stalls
   * are measured in.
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
