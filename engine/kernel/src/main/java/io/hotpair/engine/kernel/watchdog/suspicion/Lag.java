package io.hotpair.engine.kernel.watchdog.suspicion;

/**
 * Measures how far a node is behind the primary's commit position. The time is how long the node
 * takes to reach a position that the primary has reported, so it needs no clock of either.
 */
public final class Lag {
  private long records;
  private long awaited;
  private long sinceNs;
  private long lastWaitNs;
  private long ns;

  void onTick(long position, long committed, long nowNs) {
    records = Math.max(0, committed - position);
    if (position >= awaited || records == 0) {
      lastWaitNs = records == 0 || awaited == 0 ? 0 : nowNs - sinceNs;
      awaited = committed;
      sinceNs = nowNs;
    }
    ns = Math.max(lastWaitNs, nowNs - sinceNs);
  }

  public long records() {
    return records;
  }

  public long ns() {
    return ns;
  }
}
