package io.hotpair.engine.kernel.node.membership;

/**
 * How long a node waits for a peer. The times follow from the failure-detection timeout, so an
 * operator who has raised that for a distant peer or a slow disk has raised these too. None of them
 * affects safety.
 *
 * @param silenceNs how long a joining replica may send nothing. Commits wait this long for a
 *     replica that dies during its admission.
 * @param answerNs how long a joining replica that is alive may take to echo a probe, or to append
 *     its Admit record.
 * @param roundTripNs the longest round trip that is expected between two healthy nodes.
 */
public record PeerTimeouts(long silenceNs, long answerNs, long roundTripNs) {
  /** A lower failure-detection timeout shortens nothing, because a joining replica is cold. */
  public static final PeerTimeouts LEAST = new PeerTimeouts(100_000_000, 100_000_000, 10_000_000);

  /**
   * The advice for the minimum failure-detection timeout. Two round trips would leave no margin.
   */
  public static final int ROUND_TRIPS_IN_FLOOR = 3;

  /** The same advice for a slow disk. Installing a view takes several fsyncs in a row. */
  public static final int FSYNCS_IN_FLOOR = 4;

  public PeerTimeouts {
    if (silenceNs <= 0 || answerNs <= 0 || roundTripNs <= 0) {
      throw new IllegalArgumentException("the timeouts for peers must be positive");
    }
  }

  /**
   * Returns the times for peers that are further away by a round trip, with the same margin again.
   */
  public PeerTimeouts across(long distanceNs) {
    return distanceNs == 0
        ? this
        : new PeerTimeouts(
            silenceNs + 2 * distanceNs, answerNs + 2 * distanceNs, roundTripNs + 2 * distanceNs);
  }

  /** Derives the times from the minimum and the maximum failure-detection timeout. */
  public static PeerTimeouts of(long floorNs, long ceilingNs, Durability durability) {
    // On each node that fsyncs, a message can wait for one fsync, and then causes another.
    int waits =
        switch (durability) {
          case MAPPED -> 1;
          case FORCED_WHEN_ALONE -> 2;
          case FORCED -> 4;
        };
    long silenceNs = Math.max(LEAST.silenceNs, Math.max(floorNs, ceilingNs));
    return new PeerTimeouts(
        silenceNs, waits * silenceNs, Math.max(waits * LEAST.roundTripNs, floorNs / 2));
  }
}
