package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.SiteState.Phase;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next view of a site switch (X1). Each step is an ordinary view change, which is safe
 * by itself. It follows from the stored view alone, so any watchdog continues a switch that another
 * has begun.
 *
 * <ol>
 *   <li>While the switch is stored, the primary admits the target's nodes (P8).
 *   <li>Once the target has enough members, one of them becomes primary (P11).
 *   <li>The other site's members are dropped (P7).
 * </ol>
 *
 * <p>A reversal takes the last two steps toward the site where the switch began.
 */
public final class SiteSwitchRule {
  /** The time limit of a switch, as a multiple of the takeover timeout. */
  private static final int DEADLINE_TIMEOUTS = 10;

  private final Sites sites;
  private final int watchdogId;
  private final NodeTable nodes;
  private final FailoverRule failover;
  private final long timeoutNs;
  private long deadlineNs;

  public SiteSwitchRule(
      Roster roster, NodeTable nodes, FailoverRule failover, long takeoverTimeoutNs, long nowNs) {
    sites = roster.sites();
    watchdogId = roster.speakerId();
    this.nodes = nodes;
    this.failover = failover;
    timeoutNs = DEADLINE_TIMEOUTS * takeoverTimeoutNs;
    restartDeadline(nowNs);
  }

  /**
   * Gives a switch its full time. Call this when the site state changes, or this watchdog becomes
   * active.
   */
  public void restartDeadline(long nowNs) {
    deadlineNs = nowNs + timeoutNs;
  }

  public static Verdict.Grant begin(View view, long roundTripNs) {
    return NextView.withSiteState(
        view, new SiteState(Phase.SWITCHING, view.primaryId(), roundTripNs));
  }

  public static Verdict.Grant reverse(View view, SiteState state) {
    return NextView.withSiteState(view, state.in(Phase.REVERSING));
  }

  /**
   * Returns the step that is due, or null. No member may have failed. Allocates only for a step.
   */
  public Verdict.@Nullable Grant judge(View view, SiteState state, long nowNs) {
    if (view.version() == 0) {
      return null;
    }
    if (!sites.exist()) {
      // The sites were removed from the settings, which ends a switch.
      return state.phase() == Phase.STEADY ? null : NextView.withSiteState(view, SiteState.STEADY);
    }
    Site origin = sites.active(view, state);
    Site target = sites.other(origin);
    boolean canReturn = origin.membersIn(view) > 0;
    if (state.phase() != Phase.SWITCHING) {
      return canReturn
          ? toward(origin, view, state, nowNs)
          : NextView.withSiteState(view, state.in(Phase.SWITCHING));
    }
    if (canReturn && nowNs - deadlineNs >= 0) {
      return reverse(view, state);
    }
    return target.membersIn(view) >= target.neededMembers()
        ? toward(target, view, state, nowNs)
        : null;
  }

  private Verdict.@Nullable Grant toward(Site site, View view, SiteState state, long nowNs) {
    SiteState settled =
        site.has(watchdogId) || !site.hasWatchdog() ? SiteState.STEADY : SiteState.HANDING_OVER;
    boolean hasOthers = site.membersIn(view) < view.members().size();
    if (!hasOthers && state.phase() == settled.phase()) {
      return null;
    }
    boolean hasPrimary = site.has(view.primaryId());
    NodeWatch best = null;
    for (int i = 0; i < view.members().size(); i++) {
      Member member = view.members().get(i);
      NodeWatch node = nodes.get(member.nodeId());
      // A drop must not wait for the members that leave, because their link may be the reason for
      // it.
      if ((site.has(member.nodeId()) || !hasPrimary) && !isInStep(node, view, nowNs)) {
        return null;
      }
      if (site.has(member.nodeId()) && (best == null || failover.isBetter(node, best))) {
        best = node;
      }
    }
    if (best != null && !hasPrimary) {
      assert state.isUnderWay() : "only a switch moves the primary to another site";
      return NextView.moved(view, best.nodeId());
    }
    return hasOthers || state.isUnderWay()
        ? NextView.siteActivated(view, site, settled)
        : NextView.withSiteState(view, settled);
  }

  private static boolean isInStep(NodeWatch node, View view, long nowNs) {
    return node.isAlive(view.incarnationOf(node.nodeId()), nowNs)
        && node.report().version() == view.version()
        && node.report().epoch() == view.epoch();
  }
}
