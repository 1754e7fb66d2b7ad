package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.SiteState.Phase;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.suspicion.Lag;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.kernel.watchdog.suspicion.SiteWatch;
import io.hotpair.engine.kernel.watchdog.views.SiteSwitchRule;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Plans, begins and reverses a site switch for an operator (X1). {@link SiteSwitchRule} takes the
 * further steps.
 */
public final class SiteActions {
  private static final double NS_PER_MS = 1e6;

  private final ObservedCluster cluster;
  private final Roles roles;
  private final SiteWatch watch;

  SiteActions(ObservedCluster cluster, Roles roles) {
    this.cluster = cluster;
    this.roles = roles;
    watch = cluster.sites();
  }

  public SiteWatch watch() {
    return watch;
  }

  /**
   * Describes what {@link #switchTo} would do, and changes nothing.
   *
   * @throws IllegalArgumentException if there is no such site.
   * @throws IllegalStateException if the switch is not possible now. The message says why.
   */
  public String plan(String name, long nowNs) {
    Site site = watch.sites().named(name);
    Site active = watch.active();
    Phase phase = watch.state().phase();
    if (roles.view().get().version() == 0) {
      throw new IllegalStateException("this watchdog knows no view yet. Check 'hotpair status'");
    }
    if (site.equals(destination())) {
      return watch.state().isUnderWay()
          ? "The switch to " + name + " is in progress."
          : "Site " + name + " is active already.";
    }
    if (!roles.isActive()) {
      throw new IllegalStateException(
          roles.machine().blockerText().isEmpty()
              ? OperatorTexts.NOT_ACTIVE
              : "no watchdog is active. If site "
                  + active.name()
                  + " is lost, run 'hotpair promote' here");
    }
    if (phase == Phase.SWITCHING) {
      return "This reverses the switch in progress, and keeps " + name + " active.";
    }
    if (phase == Phase.REVERSING) {
      throw new IllegalStateException("the last switch is being reversed. Try again in a moment");
    }
    if (phase == Phase.HANDING_OVER && hasWatchdog(active, nowNs)) {
      // Its takeover would discard the switch.
      throw new IllegalStateException(
          "a watchdog of "
              + active.name()
              + " is taking over. Run the command on its host, or stop it");
    }
    requireReady(site, nowNs);
    return describe(active, site, nowNs);
  }

  /** Returns the site that is active, or that a switch in progress is making active. */
  private Site destination() {
    return watch.state().phase() == Phase.SWITCHING
        ? watch.sites().other(watch.active())
        : watch.active();
  }

  private void requireReady(Site site, long nowNs) {
    if (!roles.machine().blockerText().isEmpty()) {
      throw new IllegalStateException(roles.machine().blockerText());
    }
    List<String> objections = new ArrayList<>();
    for (NodeWatch node : cluster.nodes().all()) {
      String objection = site.has(node.nodeId()) ? watch.objection(node, nowNs) : null;
      if (objection != null) {
        objections.add("Node " + node.nodeId() + " " + objection);
      }
    }
    if (site.nodeCount() - objections.size() < site.neededMembers()) {
      throw new IllegalStateException(
          "site " + site.name() + " is not ready. " + String.join(". ", objections));
    }
  }

  private boolean hasWatchdog(Site site, long nowNs) {
    return IntStream.range(0, roles.roster().watchdogs())
        .map(ProcessIds::watchdog)
        .anyMatch(id -> site.has(id) && roles.active().wire().isHeard(id, nowNs));
  }

  private String describe(Site active, Site site, long nowNs) {
    Lag lag = watch.lag(site, nowNs);
    if (lag == null) {
      throw new IllegalStateException("the primary is silent. Try again in a moment");
    }

    return String.format(
        Locale.ROOT,
        """
        Site %1$s is active. Site %2$s is %3$,d records (%4$.0f ms) behind, and its round trip is %5$.1f ms.
          1. The nodes of %2$s join the view. Commits then wait for the round trip.
          2. One of them becomes primary. Clients pause for a few round trips.
          3. The nodes of %1$s leave the view, and follow.
          4. %6$s
        Nothing is lost.%7$s\
        """,
        active.name(),
        site.name(),
        lag.records(),
        lag.ns() / NS_PER_MS,
        watch.roundTripNs(site) / NS_PER_MS,
        hasWatchdog(site, nowNs)
            ? "A watchdog of " + site.name() + " is the active one from then on."
            : "This watchdog stays active, because " + site.name() + " has none running.",
        site.nodeCount() == 1
            ? " Afterwards there is no hot standby, because that site has one node."
            : "");
  }

  /**
   * Begins or reverses a switch, unless it leads to that site already. It returns and throws like
   * {@link #plan}.
   */
  public String switchTo(String name, long nowNs) {
    String plan = plan(name, nowNs);
    Site site = watch.sites().named(name);
    SiteState state = watch.state();
    if (!site.equals(destination())) {
      roles
          .active()
          .grantOnRequest(
              view ->
                  state.isUnderWay()
                      ? SiteSwitchRule.reverse(view, state)
                      : SiteSwitchRule.begin(view, watch.roundTripNs(site)),
              nowNs);
    }
    return plan;
  }

  /**
   * Returns the active site's name, or an empty string until the primary has the last view of a
   * switch.
   */
  public String settledSite() {
    View view = roles.view().get();
    NodeWatch primary = cluster.nodes().find(view.primaryId());
    boolean isInstalled = primary != null && primary.report().version() >= view.version();
    return watch.sites().exist() && isInstalled && !watch.state().isUnderWay()
        ? watch.active().name()
        : "";
  }
}
