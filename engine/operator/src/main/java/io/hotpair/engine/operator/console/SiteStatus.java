package io.hotpair.engine.operator.console;

import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.host.SiteSettings;
import io.hotpair.engine.internal.status.NodeStatus;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState.Phase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a watchdog reports about its sites. The lags and the round trip are the inactive site's, and
 * are empty while unknown.
 */
public record SiteStatus(
    String active,
    String inactive,
    Phase phase,
    OptionalLong lag,
    OptionalLong lagNs,
    OptionalLong roundTripNs) {
  private static final double NS_PER_MS = 1e6;

  /** The result is empty unless the process is a running watchdog with sites. */
  public static Optional<SiteStatus> of(ShownProcess shown) {
    NodeStatus own = shown.state().own();
    if (own.known(CounterName.ACTIVE_SITE).isEmpty()) {
      return Optional.empty();
    }
    // The names are not in the counters, and this command's settings may lack them.
    List<String> names = SiteSettings.of(shown.settings()).all().stream().map(Site::name).toList();
    if (names.isEmpty()) {
      names = List.of("first", "second");
    }
    int active = (int) own.value(CounterName.ACTIVE_SITE);
    return Optional.of(
        new SiteStatus(
            names.get(active),
            names.get(1 - active),
            Phase.values()[(int) own.value(CounterName.SITE_PHASE)],
            own.known(CounterName.SITE_LAG),
            own.known(CounterName.SITE_LAG_NS),
            own.known(CounterName.SITE_ROUND_TRIP_NS)));
  }

  /** Returns the line for {@code hotpair status} and the console. */
  public String text() {
    String state =
        switch (phase) {
          case STEADY -> "";
          case SWITCHING -> ", and a switch is in progress";
          case REVERSING -> ", and a switch is being reversed";
          case HANDING_OVER -> ", but the active watchdog is in " + inactive;
        };
    String behind =
        lag.isEmpty() || lagNs.isEmpty()
            ? "has an unknown lag"
            : String.format(
                Locale.ROOT,
                "is %,d records (%.3f s) behind",
                lag.getAsLong(),
                lagNs.getAsLong() / 1e9);
    String distance =
        roundTripNs.isEmpty()
            ? ""
            : String.format(
                Locale.ROOT, ", round trip %.1f ms", roundTripNs.getAsLong() / NS_PER_MS);
    return active + " is active" + state + "; " + inactive + " " + behind + distance;
  }
}
