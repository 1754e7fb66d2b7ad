package io.hotpair.engine.kernel.client;

import java.util.concurrent.TimeUnit;

/**
 * Measures how long a client has had no sign of a working cluster. Only time in which the client is
 * polled counts, because a client that does not poll cannot receive anything.
 */
public final class Silence {
  /**
   * How long the cluster must be silent before the client reports a problem. This is far longer
   * than a failover takes.
   */
  public static final long LONG_NS = TimeUnit.SECONDS.toNanos(5);

  private static final long MAX_POLL_GAP_NS = TimeUnit.SECONDS.toNanos(1);

  private long polledNs;
  private long silentNs;

  Silence(long nowNs) {
    polledNs = nowNs;
  }

  void onPoll(long nowNs) {
    silentNs += Math.min(nowNs - polledNs, MAX_POLL_GAP_NS);
    polledNs = nowNs;
  }

  void reset() {
    silentNs = 0;
  }

  long ns() {
    return silentNs;
  }

  boolean isLong() {
    return silentNs >= LONG_NS;
  }
}
