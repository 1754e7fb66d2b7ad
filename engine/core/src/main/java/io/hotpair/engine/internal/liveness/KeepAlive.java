package io.hotpair.engine.internal.liveness;

/**
 * The TCP keepalive settings for liveness connections. They let both ends detect that the other
 * host has lost power or is partitioned. With the system defaults, detection would take two hours,
 * and the node would have no working liveness connection until then.
 */
final class KeepAlive {
  /** The idle time before the first probe, in seconds. */
  static final int IDLE_S = 2;

  /** The interval between probes, in seconds. */
  static final int INTERVAL_S = 1;

  /** The number of unanswered probes after which the connection is dropped. */
  static final int COUNT = 4;

  /**
   * The timeout for unacknowledged data. It is needed because TCP sends no keepalive probes while
   * data is unacknowledged.
   */
  static final int UNCONFIRMED_MS = (IDLE_S + INTERVAL_S * COUNT) * 1000;

  private KeepAlive() {}
}
