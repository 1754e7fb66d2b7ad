package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Drops dead members while one is alive (P7), leaves it to {@link ColdStart} when none is, and
 * otherwise waits.
 *
 * <p>Alive means: not found dead, and read again after the last of the others was found dead. What
 * is read may have waited in a socket, so it may still be that a node is dropped in favour of one
 * that died with it; {@link FormerMembers} makes that harmless.
 */
final class Survivors {
  private final NodeTable nodes;
  private final ColdStart coldStart;
  private final long signOfLifeNs;
  private SuccessorPreference preference = SuccessorPreference.NONE;

  /**
   * A survivor that was heard no longer than {@code signOfLifeNs} before another was found dead
   * counts as alive: its next heartbeat need not be waited for, as the system may keep the cores
   * busy with what the dead one left. If it is dead as well, no answer is lost (former members).
   */
  Survivors(NodeTable nodes, ColdStart coldStart, long signOfLifeNs) {
    this.nodes = nodes;
    this.coldStart = coldStart;
    this.signOfLifeNs = signOfLifeNs;
  }

  /**
   * {@code grantedAtNs} is when this watchdog granted the view; {@link NodeWatch#NEVER} if another
   * did.
   */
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
      return Verdict.NOT_YET;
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

  /** Why a member is not to be made primary on purpose; empty if it may be. */
  String objection(int nodeId) {
    return preference.objection(nodeId);
  }

  /** Who holds more has less to wait for; only then the preference counts. */
  boolean isBetter(NodeWatch node, NodeWatch other) {
    return isAhead(node, other)
        || (!isAhead(other, node) && preference.isPreferred(node.nodeId(), other.nodeId()));
  }

  static boolean isAhead(NodeWatch node, NodeWatch other) {
    return node.report().compareJournal(other.report()) > 0;
  }
}
