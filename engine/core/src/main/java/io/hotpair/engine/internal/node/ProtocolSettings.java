package io.hotpair.engine.internal.node;

/**
 * Intervals of the replica's protocol. None matters for safety.
 *
 * @param requestIntervalNs after which an unanswered request to the primary is repeated, in ns.
 * @param askIntervalNs after which the watchdog is asked again to admit a newcomer, in ns.
 * @param admitTimeoutNs for how long commits may wait for a newcomer to hold its Admit record
 *     before it is cancelled, in ns.
 * @param admitLag by how many records a newcomer may be behind when its Admit is sequenced.
 * @param settleNs for how long it must have kept so close before that, in ns: commits wait for it
 *     from then on, so the time in which its code is cold and it opens the ways to clients is to be
 *     over.
 * @param watchdogSilenceNs with a watchdog silent for longer than this no newcomer is admitted, in
 *     ns.
 */
public record ProtocolSettings(
    long requestIntervalNs,
    long askIntervalNs,
    long admitTimeoutNs,
    long admitLag,
    long settleNs,
    long watchdogSilenceNs) {
  /** What suits two hosts on one network. */
  public static final ProtocolSettings DEFAULT =
      new ProtocolSettings(2_000_000, 2_000_000, 100_000_000, 1024, 250_000_000, 1_000_000_000);

  /** Checks the ranges. */
  public ProtocolSettings {
    if (requestIntervalNs <= 0
        || askIntervalNs <= 0
        || admitTimeoutNs <= 0
        || watchdogSilenceNs <= 0) {
      throw new IllegalArgumentException("the protocol's intervals must be positive");
    }
    if (admitLag < 0 || settleNs < 0) {
      throw new IllegalArgumentException(
          "neither admitLag nor settleNs may be negative: " + admitLag + ", " + settleNs);
    }
  }

  /**
   * The same for nodes whose code is warm and whose clients are in the same process: a newcomer is
   * admitted once it is close.
   */
  public ProtocolSettings withoutSettling() {
    return new ProtocolSettings(
        requestIntervalNs, askIntervalNs, admitTimeoutNs, admitLag, 0, watchdogSilenceNs);
  }
}
