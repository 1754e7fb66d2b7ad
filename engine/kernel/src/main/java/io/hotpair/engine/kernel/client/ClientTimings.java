package io.hotpair.engine.kernel.client;

/**
 * The intervals of a session. The simulator shortens them.
 *
 * @param discoveryNs how long to wait for other clusters after the first response.
 * @param openNs the interval between requests to open the session.
 * @param nameNs the maximum interval between requests about the session's name. It should exceed a
 *     typical failover, because every request adds a journal record.
 * @param keepAliveNs the maximum interval between keep-alives.
 * @param resendNs how long to wait for an answer before resending.
 */
public record ClientTimings(
    long discoveryNs, long openNs, long nameNs, long keepAliveNs, long resendNs) {
  private static final long MS = 1_000_000;

  /** Returns the production timings. */
  public static ClientTimings withResendAfter(long resendNs) {
    return new ClientTimings(ClusterFinder.LISTEN_NS, 20 * MS, 100 * MS, 500 * MS, resendNs);
  }

  /** Returns the silence after which a client probes the cluster. */
  long probeAfterNs() {
    return 2 * keepAliveNs;
  }

  /** Returns the silence after which a client asks whether its session still exists. */
  long checkAfterNs() {
    return 4 * keepAliveNs;
  }
}
