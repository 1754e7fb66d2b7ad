package io.hotpair.engine.kernel.node.membership;

/**
 * How long a node waits for a peer. The times follow from the failure-detection timeout, so an
 * operator who has raised that for a distant peer has raised these too. None of them affects
 * safety.
 *
 * @param silenceNs how long a joining replica may take to send anything, to echo a probe, or to
 *     append its Admit record. Commits wait this long for a replica that dies during its admission.
 * @param roundTripNs the longest round trip that is expected between two healthy nodes.
 */
public record PeerTimeouts(long silenceNs, long roundTripNs) {
  /** A lower failure-detection timeout shortens nothing, because a joining replica is cold. */
  public static final PeerTimeouts LEAST = new PeerTimeouts(100_000_000, 10_000_000);

  /**
   * The advice for the minimum failure-detection timeout. Two round trips would leave no margin.
   */
  public static final int ROUND_TRIPS_IN_FLOOR = 3;

  public PeerTimeouts {
    if (silenceNs <= 0 || roundTripNs <= 0) {
      throw new IllegalArgumentException("the timeouts for peers must be positive");
    }
  }

  /**
   * Returns the times for peers that are further away by a round trip, with the same margin again.
   */
  public PeerTimeouts across(long distanceNs) {
    return distanceNs == 0
        ? this
        : new PeerTimeouts(silenceNs + 2 * distanceNs, roundTripNs + 2 * distanceNs);
  }

  /** Derives the times from the minimum and the maximum failure-detection timeout. */
  public static PeerTimeouts of(long floorNs, long ceilingNs) {
    return new PeerTimeouts(
        Math.max(LEAST.silenceNs, Math.max(floorNs, ceilingNs)),
        Math.max(LEAST.roundTripNs, floorNs / 2));
  }
}
