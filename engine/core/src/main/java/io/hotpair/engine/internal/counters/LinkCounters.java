package io.hotpair.engine.internal.counters;

import io.aeron.Counter;
import io.hotpair.engine.kernel.outputs.LinkHold;
import io.hotpair.engine.kernel.state.ReplicatedState;

/** A source node's counters for one link. Allocates nothing after construction. Not thread-safe. */
final class LinkCounters {
  /** The value that readers show as absent. */
  private static final long NO_VALUE = Long.MAX_VALUE;

  private final LinkHold link;
  private final Counter lag;
  private final Counter heldOutputs;

  /** Opens the counters in the given set, which also closes them. */
  LinkCounters(CounterSet counters, LinkHold link) {
    this.link = link;
    lag = counters.addForLink(link.name(), CounterTypes.LINK, CounterName.LAG);
    heldOutputs = counters.addForLink(link.name(), CounterTypes.LINK + 1, CounterName.HELD_OUTPUTS);
  }

  void publish(int hotpairRules) {
    // Under older rules, a healthy link confirms nothing. A lag would page during every upgrade.
    lag.setRelease(hotpairRules < ReplicatedState.LINKS_ARE_CONFIRMED ? NO_VALUE : link.lag());
    heldOutputs.setRelease(link.heldOutputs());
  }
}
