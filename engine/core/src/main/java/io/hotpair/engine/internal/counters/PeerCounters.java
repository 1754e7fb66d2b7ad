package io.hotpair.engine.internal.counters;

import io.aeron.Counter;
import io.hotpair.engine.internal.host.ClockOffsets;

/** A node's counters for another node. Allocates nothing after construction. Not thread-safe. */
final class PeerCounters {
  private final int peerId;
  private final Counter aheadNs;
  private final Counter uncertaintyNs;

  /** Opens the counters in the given set, which also closes them. */
  PeerCounters(CounterSet counters, int peerId) {
    this.peerId = peerId;
    aheadNs = counters.addForNode(peerId, CounterTypes.PEER, CounterName.CLOCK_AHEAD_NS);
    aheadNs.setRelease(ClockOffsets.UNKNOWN);
    uncertaintyNs =
        counters.addForNode(peerId, CounterTypes.PEER + 1, CounterName.CLOCK_UNCERTAINTY_NS);
  }

  void publish(ClockOffsets offsets) {
    uncertaintyNs.setRelease(offsets.uncertaintyNs(peerId));
    aheadNs.setRelease(offsets.aheadNs(peerId));
  }
}
