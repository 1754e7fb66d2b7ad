package io.hotpair.engine.internal.counters;

import io.aeron.Counter;
import io.hotpair.engine.kernel.outputs.LinkHold;

/** A source node's counters for one link. Allocates nothing after construction. Not thread-safe. */
final class LinkCounters {
  private final LinkHold link;
  private final Counter lag;
  private final Counter heldOutputs;

  /** Opens the counters in the given set, which also closes them. */
  LinkCounters(CounterSet counters, LinkHold link) {
    this.link = link;
    lag = counters.addForLink(link.name(), CounterTypes.LINK, CounterName.LAG);
    heldOutputs = counters.addForLink(link.name(), CounterTypes.LINK + 1, CounterName.HELD_OUTPUTS);
  }

  void publish() {
    lag.setRelease(link.lag());
    heldOutputs.setRelease(link.heldOutputs());
  }
}
