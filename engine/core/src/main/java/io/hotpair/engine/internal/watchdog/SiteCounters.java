package io.hotpair.engine.internal.watchdog;

import io.aeron.Counter;
import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.counters.CounterSet;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.watchdog.suspicion.Lag;
import io.hotpair.engine.kernel.watchdog.suspicion.SiteWatch;

/**
 * A watchdog's counters for its two sites. The lag and the round trip are the inactive site's.
 * Allocates nothing.
 */
final class SiteCounters {
  private static final long UNKNOWN = Long.MAX_VALUE;

  private final Counter active;
  private final Counter phase;
  private final Counter lag;
  private final Counter lagNs;
  private final Counter roundTripNs;

  SiteCounters(CounterSet counters, int type) {
    active = counters.add(type, CounterName.ACTIVE_SITE, "0: the first");
    phase =
        counters.add(
            type + 1, CounterName.SITE_PHASE, "0 steady, 1 switching, 2 reversing, 3 handing over");
    lag = counters.add(type + 2, CounterName.SITE_LAG);
    lagNs = counters.add(type + 3, CounterName.SITE_LAG_NS);
    roundTripNs = counters.add(type + 4, CounterName.SITE_ROUND_TRIP_NS);
  }

  void update(SiteWatch watch, long nowNs) {
    Site other = watch.sites().other(watch.active());
    Lag behind = watch.lag(other, nowNs);
    active.setRelease(watch.sites().all().indexOf(watch.active()));
    phase.setRelease(watch.state().phase().ordinal());
    lag.setRelease(behind == null ? UNKNOWN : behind.records());
    lagNs.setRelease(behind == null ? UNKNOWN : behind.ns());
    roundTripNs.setRelease(watch.roundTripNs(other) == 0 ? UNKNOWN : watch.roundTripNs(other));
  }
}
