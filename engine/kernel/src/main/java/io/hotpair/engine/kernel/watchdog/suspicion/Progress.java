package io.hotpair.engine.kernel.watchdog.suspicion;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * Detects members that send heartbeats but make no progress while other members do (P10). The
 * commit position cannot show this, because commits wait for the slowest member. Instead, a
 * member's journal is compared with the primary's journal, and its applied position and view are
 * compared with those of other live members.
 */
public final class Progress {
  private static final int MISSED_KEEP_ALIVES = 3;

  private final NodeTable nodes;
  private final SuspicionEvents events;
  private final BadLinks links;
  private final long timeoutNs;

  /** A node that has received no view for this long is considered partitioned from the watchdog. */
  private final long cutOffNs;

  private long epoch;

  public Progress(NodeTable nodes, WatchdogTimings timings, SuspicionEvents events) {
    this.nodes = nodes;
    this.events = events;
    links = new BadLinks(nodes, timings);
    timeoutNs = timings.progressTimeoutNs();
    cutOffNs = Math.max(timeoutNs / 2, MISSED_KEEP_ALIVES * timings.keepAliveIntervalNs());
  }

  /**
   * Gives the members time to catch up under a new view. A new primary, or the removal of a stuck
   * member, may end a stall, and restarts all timers. Other view changes extend a stall only once.
   * Otherwise a node that keeps joining and crashing would hide a stuck member forever (L1).
   */
  public void onView(View view, long audibleNs, long nowNs) {
    boolean mayEndStalls = view.epoch() != epoch || view.members().size() <= 1;
    epoch = view.epoch();
    for (NodeWatch node : nodes.all()) {
      mayEndStalls |= node.isStuck();
    }
    if (mayEndStalls) {
      restart(audibleNs, nowNs);
      return;
    }
    for (NodeWatch node : nodes.all()) {
      node.journalStall.extend(audibleNs);
      node.applyStall.extend(audibleNs);
      node.ackStall.extend(audibleNs);
      node.adoptionStall.extend(audibleNs);
    }
  }

  /** Restarts all timers. */
  public void restart(long audibleNs, long nowNs) {
    for (NodeWatch node : nodes.all()) {
      node.stuck(false, nowNs);
      node.link.restart();
      node.journalStall.restart(audibleNs);
      node.applyStall.restart(audibleNs);
      node.ackStall.restart(audibleNs);
      node.adoptionStall.restart(audibleNs);
    }
  }

  /** Checks all members, and returns whether any has become stuck. */
  public boolean onTick(View view, long roundTripNs, long audibleNs, long nowNs) {
    links.onTick(roundTripNs, nowNs);
    boolean isNew = false;
    if (timeoutNs > 0 && view.members().size() > 1) {
      for (NodeWatch node : nodes.all()) {
        long linkNs = links.overdueNs(node, view);
        isNew |= linkNs > 0 ? blameLink(node, linkNs, nowNs) : look(node, view, audibleNs, nowNs);
      }
    }
    return isNew;
  }

  private boolean blameLink(NodeWatch node, long waitedNs, long nowNs) {
    if (node.isStuck()) {
      return false;
    }
    node.stuck(true, nowNs);
    events.stuck(node.nodeId(), node.report().incarnation(), StuckReason.LINK, waitedNs, nowNs);
    return true;
  }

  private boolean look(NodeWatch node, View view, long audibleNs, long nowNs) {
    NodeReport own = node.report();
    boolean isLiving = isLiving(node, view);
    boolean isBehindPrimary = false;
    boolean isBehindInApplying = false;
    boolean isDeaf = false;
    List<Member> members = view.members();
    for (int i = 0; isLiving && i < members.size(); i++) {
      NodeWatch other = nodes.get(members.get(i).nodeId());
      if (other != node && !other.isStuck() && isLiving(other, view)) {
        NodeReport report = other.report();
        isBehindPrimary |= other.nodeId() == view.primaryId() && own.compareJournal(report) < 0;
        isBehindInApplying |= isBehindInApplying(own, other, audibleNs);
        isDeaf |= own.version() < view.version() && report.version() == view.version();
      }
    }
    long journalNs =
        node.journalStall.look(isBehindPrimary, own.lastEpoch(), own.held(), audibleNs);
    long applyNs = node.applyStall.look(isBehindInApplying, 0, own.applied(), audibleNs);
    long adoptionNs = node.adoptionStall.look(isDeaf, 0, own.version(), audibleNs);
    long ackNs = lookAtAcks(node, view, audibleNs);
    long longestNs = Math.max(Math.max(journalNs, applyNs), Math.max(adoptionNs, ackNs));
    boolean isNew = longestNs > timeoutNs && !node.isStuck();
    if (isNew && (isOnlyReachableMember(node, view) || hasCutOffPrimary(node, view))) {
      return blameCutOffMembers(view, longestNs, nowNs);
    }
    node.stuck(longestNs > timeoutNs || (isLiving && node.isStuck() && isCutOff(node)), nowNs);
    if (isNew) {
      StuckReason why = StuckReason.ACK;
      if (longestNs == journalNs) {
        why = StuckReason.JOURNAL;
      } else if (longestNs == applyNs) {
        why = StuckReason.APPLY;
      } else if (longestNs == adoptionNs) {
        why = StuckReason.VIEW;
      }
      events.stuck(node.nodeId(), own.incarnation(), why, longestNs, nowNs);
    }
    return isNew;
  }

  /**
   * Returns how long the primary has been unable to commit because it receives nothing from this
   * standby. If each of three members lacks another member's acks, all journals grow and nobody
   * commits, so no member is behind another (L1). A standby that commits by itself is not counted.
   */
  private long lookAtAcks(NodeWatch node, View view, long audibleNs) {
    NodeWatch primary = nodes.get(view.primaryId());
    NodeReport own = node.report();
    NodeReport ofPrimary = primary.report();
    boolean isAwaited =
        node != primary
            && isLiving(node, view)
            && isLiving(primary, view)
            && !primary.isStuck()
            && own.held() > ofPrimary.committed()
            && own.applied() <= ofPrimary.applied();
    long stalledNs = node.ackStall.look(isAwaited, 0, ofPrimary.committed(), audibleNs);
    return ofPrimary.peerSilentNs(node.nodeId()) > timeoutNs / 2 ? stalledNs : 0;
  }

  /**
   * Compares two members' progress in applying. If acks are lost, the members know different commit
   * positions. A member whose service hangs can then have applied the most records, so each applied
   * position is also compared with that member's own commit position (L1).
   */
  private boolean isBehindInApplying(NodeReport own, NodeWatch other, long audibleNs) {
    boolean hasAppliedLess = own.applied() < other.report().applied();
    if (hasBacklog(own)) {
      return hasAppliedLess || !hasBacklog(other.report());
    }
    return hasAppliedLess && other.applyStall.elapsedNs(audibleNs) <= timeoutNs / 2;
  }

  private static boolean hasBacklog(NodeReport report) {
    return report.applied() < report.committed();
  }

  /**
   * Returns whether this stalled node is the only member that can still receive views from the
   * watchdog. Such a node must not be dropped, because no other member could learn of the new view
   * and keep serving. The stall may be caused by a network fault between the members (L1).
   */
  private boolean isOnlyReachableMember(NodeWatch node, View view) {
    for (NodeWatch other : nodes.all()) {
      if (other != node && isLiving(other, view) && !other.isStuck() && !isCutOff(other)) {
        return false;
      }
    }
    return !isCutOff(node);
  }

  /**
   * Returns whether this stalled node receives views from the watchdog, but its primary does not.
   * The primary's network is then the likelier cause. Dropping the standbys one by one could leave
   * only a broken one (L1).
   */
  private boolean hasCutOffPrimary(NodeWatch node, View view) {
    NodeWatch primary = nodes.get(view.primaryId());
    return !isCutOff(node) && isLiving(primary, view) && !primary.isStuck() && isCutOff(primary);
  }

  private boolean blameCutOffMembers(View view, long stalledNs, long nowNs) {
    boolean isNew = false;
    for (NodeWatch other : nodes.all()) {
      if (isLiving(other, view) && !other.isStuck() && isCutOff(other)) {
        other.stuck(true, nowNs);
        events.stuck(
            other.nodeId(), other.report().incarnation(), StuckReason.VIEW, stalledNs, nowNs);
        isNew = true;
      }
    }
    return isNew;
  }

  private boolean isCutOff(NodeWatch node) {
    return node.report().watchdogSilentNs() > cutOffNs;
  }

  private static boolean isLiving(NodeWatch node, View view) {
    return !node.isSuspected() && view.names(node.nodeId(), node.report().incarnation());
  }
}
