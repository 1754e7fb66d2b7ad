package io.hotpair.benchmarks.system;

import io.aeron.cluster.ConsensusModule;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Short leader and election timeouts for Aeron Cluster. benchmarks/README.md has the search that
 * chose the proportions.
 */
record AeronClusterTimeouts(long timeoutMs) {
  // Aeron's defaults are 10 s for the leader's timeout, and 200 ms, 1 s and 100 ms for these.
  private static final int HEARTBEAT_DIVISOR = 50;
  private static final int ELECTION_DIVISOR = 6;
  private static final int STATUS_DIVISOR = 100;

  /** The time allowed at startup for all nodes to appear. */
  private static final long CANVASS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

  void apply(ConsensusModule.Context context) {
    long timeoutNs = TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    context
        .leaderHeartbeatTimeoutNs(timeoutNs)
        .leaderHeartbeatIntervalNs(timeoutNs / HEARTBEAT_DIVISOR)
        .electionTimeoutNs(timeoutNs / ELECTION_DIVISOR)
        .electionStatusIntervalNs(timeoutNs / STATUS_DIVISOR)
        .startupCanvassTimeoutNs(CANVASS_TIMEOUT_NS);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "leader heartbeat %d ms (sent every %.1f ms), election %.1f ms (status every %.1f ms)",
        timeoutMs,
        (double) timeoutMs / HEARTBEAT_DIVISOR,
        (double) timeoutMs / ELECTION_DIVISOR,
        (double) timeoutMs / STATUS_DIVISOR);
  }
}
