package io.hotpair.engine.internal.status;

import io.hotpair.engine.internal.counters.CounterName;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Another node's clock, as a node has measured it.
 *
 * @param aheadNs how far the other clock is ahead. It is negative if that clock is behind.
 * @param uncertaintyNs the largest possible error of the measurement
 */
public record PeerClock(long aheadNs, long uncertaintyNs) {
  /** The result is empty if there is no current measurement. */
  static Optional<PeerClock> of(Map<CounterName, Long> counters) {
    OptionalLong ahead = NodeStatus.known(counters, CounterName.CLOCK_AHEAD_NS);
    OptionalLong uncertainty = NodeStatus.known(counters, CounterName.CLOCK_UNCERTAINTY_NS);
    return ahead.isPresent() && uncertainty.isPresent()
        ? Optional.of(new PeerClock(ahead.getAsLong(), uncertainty.getAsLong()))
        : Optional.empty();
  }

  Map<String, Object> toJson() {
    return Map.of("aheadNs", aheadNs, "uncertaintyNs", uncertaintyNs);
  }
}
