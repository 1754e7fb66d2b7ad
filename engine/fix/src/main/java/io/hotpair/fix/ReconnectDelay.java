package io.hotpair.fix;

import java.util.concurrent.TimeUnit;

/** Spaces the attempts to open a session with the cluster. */
final class ReconnectDelay {
  private static final long FIRST_NS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long MAX_NS = TimeUnit.SECONDS.toNanos(5);

  private long delayNs;
  private long dueNs;

  /** Doubles the delay, unless the last attempt has lasted longer than the longest delay. */
  void onFailure(long nowNs) {
    boolean isFirst = delayNs == 0 || nowNs - dueNs > MAX_NS;
    delayNs = isFirst ? FIRST_NS : Math.min(2 * delayNs, MAX_NS);
    dueNs = nowNs + delayNs;
  }

  boolean isOver(long nowNs) {
    return nowNs - dueNs >= 0;
  }
}
