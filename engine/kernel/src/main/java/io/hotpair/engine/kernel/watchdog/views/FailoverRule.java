package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.watchdog.ports.SuccessorPreference;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Removes dead members from the view, as long as at least one member is alive (P7). If all members
 * are dead, {@link ColdStart} decides instead.
 *
 * <p>A member counts as alive only if its latest heartbeat arrived after, or just before, the last
 * failure was detected. That heartbeat may have waited in a socket, so the member may in fact be
 * dead too. This is safe because {@link
 * io.hotpair.engine.kernel.watchdog.registration.FormerMembers} keeps track of the removed members.
 */
public final class FailoverRule {
  private final NodeTable nodes;
  private final ColdStart coldStart;
  private final long signOfLifeNs;
  private SuccessorPreference preference = SuccessorPreference.NONE;

  /**
   * Creates the rule.
   *
   * @param signOfLifeNs how long before the detection of a failure a heartbeat may have arrived,
   *     and still show that its sender has survived. Waiting for a later heartbeat would slow the
   *     failover, because cleaning up the dead process may keep the host's cores busy.
   */
  public FailoverRule(NodeTable nodes, ColdStart coldStart, long signOfLifeNs) {
    this.nodes = nodes;
    this.coldStart = coldStart;
    this.signOfLifeNs = signOfLifeNs;
  }

  /**
   * Decides whether the view must change because members have died, or ask to leave.
   *
   * @param grantedAtNs when this watchdog issued the view, or {@link NodeWatch#NEVER}.
   */
  public Verdict judge(View view, List<Member> former, long grantedAtNs, long nowNs) {
    long evidenceNs = NodeWatch.NEVER;
    int dead = 0;
    List<Member> members = view.members();
    for (int i = 0; i < members.size(); i++) {
      long deadAtNs = nodes.get(members.get(i).nodeId()).deadAtNs(members.get(i));
      if (deadAtNs != NodeWatch.NEVER) {
        dead++;
        evidenceNs = Math.max(evidenceNs, deadAtNs);
      }
    }
    if (dead == 0) {
      return LeaveRule.judge(view, nodes, this, nowNs);
    }
    return dead == members.size()
        ? coldStart.judge(view, former, evidenceNs <= grantedAtNs, nowNs)
        : drop(view, evidenceNs);
  }

  private Verdict drop(View view, long evidenceNs) {
    List<Member> kept = new ArrayList<>();
    int droppedId = View.NO_PRIMARY;
    NodeWatch mostAdvanced = null;
    for (Member member : view.members()) {
      NodeWatch node = nodes.get(member.nodeId());
      if (node.deadAtNs(member) != NodeWatch.NEVER) {
        droppedId = member.nodeId();
        continue;
      }
      kept.add(member);
      boolean isAlive = node.isHeard() && node.heardAtNs() >= evidenceNs - signOfLifeNs;
      if (isAlive && (mostAdvanced == null || isBetter(node, mostAdvanced))) {
        mostAdvanced = node;
      }
    }
    if (mostAdvanced == null) {
      return new Verdict.Pending(kept);
    }
    assert droppedId != View.NO_PRIMARY && !kept.isEmpty()
        : "a failover drops one member and keeps another";
    for (Member member : kept) {
      if (member.nodeId() == view.primaryId()) {
        return NextView.dropped(view, kept, droppedId);
      }
    }
    return NextView.replaced(view, kept, mostAdvanced.nodeId());
  }

  public void prefer(SuccessorPreference value) {
    preference = value;
  }

  /**
   * Returns why a member must not be the target of a switchover, or an empty string if the
   * switchover is allowed.
   */
  String objection(int nodeId) {
    return preference.objection(nodeId);
  }

  /**
   * Returns whether {@code node} is a better choice for primary than {@code other}. The node with
   * the more advanced journal wins, because it has less to catch up on. The {@link
   * SuccessorPreference} breaks ties.
   */
  boolean isBetter(NodeWatch node, NodeWatch other) {
    return isAhead(node, other)
        || (!isAhead(other, node) && preference.isPreferred(node.nodeId(), other.nodeId()));
  }

  static boolean isAhead(NodeWatch node, NodeWatch other) {
    return node.report().compareJournal(other.report()) > 0;
  }
}
