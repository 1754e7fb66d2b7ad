package io.hotpair.engine.kernel.node.membership;

/**
 * The intervals of the replication protocol. None of them affects safety.
 *
 * @param requestIntervalNs how long to wait before repeating a request to the primary.
 * @param askIntervalNs how long to wait before repeating an admission request to the watchdog.
 * @param admitLag the maximum lag, in records, at which a joining replica may be admitted.
 * @param settleNs how long a joining replica must keep up before its admission starts. The replica
 *     needs this time to warm up and open its client channels, because commits wait for it once
 *     admission has started.
 * @param watchdogSilenceNs how long the watchdog may be silent before the primary stops admitting
 *     replicas.
 */
public record ProtocolSettings(
    long requestIntervalNs,
    long askIntervalNs,
    PeerTimeouts timeouts,
    long admitLag,
    long settleNs,
    long watchdogSilenceNs,
    Probation.Limits probation) {
  /** Defaults for two hosts on the same network. */
  public static final ProtocolSettings DEFAULT =
      new ProtocolSettings(
          2_000_000,
          2_000_000,
          PeerTimeouts.LEAST,
          1024,
          250_000_000,
          1_000_000_000,
          Probation.Limits.NONE);

  /** Validates the settings. */
  public ProtocolSettings {
    if (requestIntervalNs <= 0 || askIntervalNs <= 0 || watchdogSilenceNs <= 0) {

      throw new IllegalArgumentException("the protocol's intervals must be positive");
    }
    if (admitLag < 0 || settleNs < 0) {
      throw new IllegalArgumentException(
          "neither admitLag nor settleNs may be negative: " + admitLag + ", " + settleNs);
    }
  }

  /**
   * Returns a copy that admits a replica as soon as it is nearly caught up. This suits nodes that
   * are already warm and have only in-process clients.
   */
  public ProtocolSettings withoutSettling() {
    return new ProtocolSettings(
        requestIntervalNs, askIntervalNs, timeouts, admitLag, 0, watchdogSilenceNs, probation);
  }

  public ProtocolSettings with(PeerTimeouts derived, Probation.Limits limits) {
    return new ProtocolSettings(
        requestIntervalNs, askIntervalNs, derived, admitLag, settleNs, watchdogSilenceNs, limits);
  }
}
