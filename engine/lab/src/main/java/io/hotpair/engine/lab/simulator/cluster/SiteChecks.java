package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.frame.ClusterId;
import java.util.Set;

/** Checks that only a switch or a forced promotion changes the active site (X1, X2). */
final class SiteChecks {
  private SiteChecks() {}

  /** Checks that a forced promotion ends any switch, and keeps the cluster's id (X2). */
  static void onPromotion(SimRun sim, View view, SiteState state, long clusterId) {
    long ownId = sim.processOf(view.members().get(0)).disk().clusterId();
    if (state.isUnderWay() || (ownId != ClusterId.UNKNOWN && ownId != clusterId)) {
      throw new Violation(
          "sites-change-on-command",
          view + " is stored with " + state + ", and cluster " + clusterId + " for " + ownId);
    }
  }

  /** Checks that a node of any site has stored the installed view with its site state (X1, W4). */
  static void atEnd(SimRun sim, SimNode node) {
    View view = node.protocol().view();
    if (node.isObserver() || !view.equals(sim.watchdog().view())) {
      return;
    }
    StoredView stored = node.disk().kept().view();
    SiteState granted = sim.watchdog().register().metadata().siteState();
    if (!stored.view().equals(view) || stored.siteState().phase() != granted.phase()) {
      throw new Violation(
          "views-are-stored", node.name() + " has stored " + stored + " for " + granted);
    }
  }

  /** Checks a view that follows another under the same ballot. */
  static void onView(
      SimRun sim, Set<Integer> listed, View last, SiteState before, View next, SiteState after) {
    Sites sites = sim.parameters().sites();
    if (!sites.exist() || next.version() == 0 || (next.isForced() && !last.isForced())) {
      return;
    }
    Site active = sites.active(next, after);
    boolean isChanged = !active.equals(sites.active(last, before));
    if (!after.isUnderWay() && active.membersIn(next) < next.members().size()) {
      throw new Violation("sites-change-on-command", next + " has members in both sites");
    }
    if (isChanged && !before.isUnderWay()) {
      throw new Violation(
          "sites-change-on-command", next + " follows " + last + " without a switch");
    }
    // A node that the watchdog's settings leave out does not belong to the site.
    long nodeCount = listed.stream().filter(active::has).count();
    if (isChanged && active.membersIn(next) < Math.min(2, nodeCount)) {
      throw new Violation("sites-change-on-command", next + " activates a site that is not ready");
    }
    if (before.isUnderWay() && !after.isUnderWay()) {
      sim.count(isChanged ? "site switches" : "reversed site switches");
    }
  }
}
