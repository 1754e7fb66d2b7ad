package io.hotpair.benchmarks.system;

import io.aeron.cluster.ConsensusModule;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Short leader and election timeouts for Aeron Cluster, in the proportions of its defaults. */
record AeronClusterTimeouts(long timeoutMs) {
  private static final int INTERVALS_PER_TIMEOUT = 5;

  /** The time allowed at startup for all nodes to appear. */
  private static final long CANVASS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

  void apply(ConsensusModule.Context context) {
    long timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    context
        .leaderHeartbeatTimeoutNs(timeoutNs)
        .leaderHeartbeatIntervalNs(timeoutNs / INTERVALS_PER_TIMEOUT)
        .electionTimeoutNs(timeoutNs)
        .electionStatusIntervalNs(timeoutNs / INTERVALS_PER_TIMEOUT)
        .startupCanvassTimeoutNs(CANVASS_TIMEOUT_NS);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "leader heartbeat %1$d ms (sent every %2$d ms), election %1$d ms (status every %2$d ms)",
        timeoutMs,
        timeoutMs / INTERVALS_PER_TIMEOUT);
  }
}
