package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Drops dead members while at least one is alive (P7), and leaves a view without live members to
 * {@link ColdStart}.
 *
 * <p>A survivor must have sent a heartbeat around or after the time when the last of the others was
 * found dead. That heartbeat may have waited in a socket, so the survivor may be dead too. {@link
 * FormerMembers} makes that harmless.
 */
final class FailoverRule {
  private final NodeTable nodes;
  private final ColdStart coldStart;
  private final long signOfLifeNs;
  private SuccessorPreference preference = SuccessorPreference.NONE;

  /**
   * A heartbeat up to {@code signOfLifeNs} before another member was found dead shows that its
   * sender is alive. Waiting for the next one would slow the failover, because cleaning up the dead
   * process may keep the host's cores busy.
   */
  FailoverRule(NodeTable nodes, ColdStart coldStart, long signOfLifeNs) {
    this.nodes = nodes;
    this.coldStart = coldStart;
    this.signOfLifeNs = signOfLifeNs;
  }

  /** {@code grantedAtNs} is when this watchdog granted the view, or {@link NodeWatch#NEVER}. */
  Verdict judge(View view, List<Member> former, long grantedAtNs, long nowNs) {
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
      return Verdict.KEEP;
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
    for (Member member : kept) {
      if (member.nodeId() == view.primaryId()) {
        return NextView.dropped(view, kept, droppedId);
      }
    }
    return NextView.replaced(view, kept, mostAdvanced.nodeId());
  }

  void prefer(SuccessorPreference value) {
    preference = value;
  }

  /** Why a member must not be the target of a switchover; empty if it may be. */
  String objection(int nodeId) {
    return preference.objection(nodeId);
  }

  /** The more advanced node has less to catch up on. The preference only breaks ties. */
  boolean isBetter(NodeWatch node, NodeWatch other) {
    return isAhead(node, other)
        || (!isAhead(other, node) && preference.isPreferred(node.nodeId(), other.nodeId()));
  }

  static boolean isAhead(NodeWatch node, NodeWatch other) {
    return node.report().compareJournal(other.report()) > 0;
  }
}
