package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.protocol.View;

/** Checks that only a switch or a forced promotion changes the active site (X1, X2). */
final class SiteChecks {
  private SiteChecks() {}

  /** Checks a view that follows another under the same ballot. */
  static void onView(SimRun sim, View last, SiteState before, View next, SiteState after) {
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
    if (before.isUnderWay() && !after.isUnderWay()) {
      sim.count(isChanged ? "site switches" : "reversed site switches");
    }
  }
}
