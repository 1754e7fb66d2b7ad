package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * Computes the commit position. A record is committed when every member of the view has appended it
 * (P5). While a replica is being admitted, that replica must also have appended the Admit record
 * and any later record before they commit (P8 b). The primary's position need not be checked,
 * because the primary appends each record before sending it (P4).
 */
final class CommitRule {
  private final int nodeId;
  private final AppendPositions holds;
  private final Admission admission;

  CommitRule(int nodeId, AppendPositions holds, Admission admission) {
    this.nodeId = nodeId;
    this.holds = holds;
    this.admission = admission;
  }

  /**
   * Returns the highest sequence that all members are known to have appended. This node must be a
   * member of the view.
   *
   * @param held this node's append position, aligned with the view's epoch.
   */
  long committed(View view, long held) {
    assert view.incarnationOf(nodeId) != 0 : "only a member computes the commit position";
    long committed = held;
    List<Member> members = view.members();
    for (int i = 0; i < members.size(); i++) {
      Member member = members.get(i);
      if (member.nodeId() != nodeId && member.nodeId() != view.primaryId()) {
        committed =
            Math.min(committed, holds.held(member.nodeId(), member.incarnation(), view.epoch()));
      }
    }
    return admission.limit(nodeId, view, holds, committed);
  }
}
