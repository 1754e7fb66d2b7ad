package io.hotpair.gateway.access;

import java.util.concurrent.TimeUnit;

/** Spaces the operations of one user or host. Not thread-safe. */
public final class RateLimit {
  private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

  /** How much unused time a user can save up. It also makes up for late duty cycles. */
  private static final long BURST_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private long intervalNs;
  private long nextNs;

  /** Creates a limit that allows everything, until {@link #perSecond} is called. */
  public RateLimit(long nowNs) {
    nextNs = nowNs - BURST_NS;
  }

  /** Sets the number of operations per second. 0 means no limit. */
  public void perSecond(int operations) {
    intervalNs = operations == 0 ? 0 : (SECOND_NS + operations - 1) / operations;
  }

  public boolean allows(long nowNs) {
    return intervalNs == 0 || nowNs - nextNs >= 0;
  }

  public void onOperation(long nowNs) {
    nextNs = (nowNs - nextNs > BURST_NS ? nowNs - BURST_NS : nextNs) + intervalNs;
  }
}
