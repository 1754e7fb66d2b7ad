package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * Computes the commit position. A record is committed when every member of the view has appended it
 * (P5). While a replica is being admitted, that replica must also have appended the Admit record
 * and any later record before they commit (P8 b). The primary appends each record before sending it
 * (P4), so its position is checked only if its fsync may come later (D1).
 */
final class CommitRule {
  private final int nodeId;
  private final AppendPositions holds;
  private final Admission admission;
  private final ForcedNodes forced;

  CommitRule(int nodeId, AppendPositions holds, Admission admission, ForcedNodes forced) {
    this.nodeId = nodeId;
    this.holds = holds;
    this.admission = admission;
    this.forced = forced;
  }

  /**
   * Returns the highest sequence that all members are known to have appended. This node must be a
   * member of the view.
   *
   * @param held this node's append position, aligned with the view's epoch.
   */
  long committed(View view, long held) {
    assert view.incarnationOf(nodeId) != 0 : "only a member computes the commit position";
    assert held >= 0 : "a position is not negative";
    long committed = held;
    List<Member> members = view.members();
    for (int i = 0; i < members.size(); i++) {
      Member member = members.get(i);
      boolean isAwaited = member.nodeId() != view.primaryId() || forced.isAwaitingPrimary();
      if (member.nodeId() != nodeId && isAwaited) {
        committed =
            Math.min(committed, holds.held(member.nodeId(), member.incarnation(), view.epoch()));
      }
    }
    return admission.limit(nodeId, view, holds, committed);
  }
}
