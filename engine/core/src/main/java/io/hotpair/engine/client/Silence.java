package io.hotpair.engine.client;

import io.hotpair.engine.events.NoticeCode;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long a client has had no sign of a working cluster. Only time in which the client is
 * polled counts, because a client that does not poll cannot receive anything.
 */
final class Silence {
  /**
   * How long the cluster must be silent before the client reports a problem. This is far longer
   * than a failover takes.
   */
  static final long LONG_NS = TimeUnit.SECONDS.toNanos(5);

  private static final String ACTION =
      " Run 'hotpair status' on the cluster's hosts, and check this client's settings and network.";

  static final String NO_PRIMARY =
      NoticeCode.NO_PRIMARY.message(
          "No primary has responded for more than 5 seconds. Operations wait, and the client keeps"
              + " trying."
              + ACTION);

  static final String NO_NODE =
      NoticeCode.NO_NODE.message(
          "No node has responded for more than 5 seconds. No outputs arrive, and the subscriber"
              + " keeps trying."
              + ACTION);

  private static final long PROBE_AFTER_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long CHECK_AFTER_NS = TimeUnit.SECONDS.toNanos(2);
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

  /** Returns whether a client without operations in flight should probe the cluster. */
  boolean isProbeDue() {
    return silentNs >= PROBE_AFTER_NS;
  }

  /** Returns whether the client should ask if its session still exists. */
  boolean isCheckDue() {
    return silentNs >= CHECK_AFTER_NS;
  }

  boolean isLong() {
    return silentNs >= LONG_NS;
  }
}
