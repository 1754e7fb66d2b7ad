package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the nodes that a view has dropped (P7). A survivor may have died after its last heartbeat,
 * so a new view may name only dead processes. Until a member has installed the new view, a cold
 * start therefore also needs the members of the earlier views, back to the last view that was
 * installed.
 */
final class FormerMembers {
  private FormerMembers() {}

  /** The former members once {@code next} follows {@code view}. */
  static List<Member> after(View view, List<Member> former, View next) {
    Map<Integer, Member> left = new TreeMap<>();
    former.forEach(member -> keepLatest(left, member));
    view.members().forEach(member -> keepLatest(left, member));
    next.members().forEach(member -> left.remove(member.nodeId()));
    return List.copyOf(left.values());
  }

  private static void keepLatest(Map<Integer, Member> left, Member member) {
    left.merge(
        member.nodeId(),
        member,
        (one, other) -> one.incarnation() > other.incarnation() ? one : other);
  }

  /** Whether a heartbeat shows that a member of the view has installed it. */
  static boolean isInstalled(View view, NodeReport report) {
    return report.version() == view.version() && view.names(report.nodeId(), report.incarnation());
  }

  /** The process of a node that is a member or a former member, or null. */
  static Member neededAs(int nodeId, View view, List<Member> former) {
    long incarnation = view.incarnationOf(nodeId);
    if (incarnation != 0) {
      return new Member(nodeId, incarnation);
    }
    for (Member member : former) {
      if (member.nodeId() == nodeId) {
        return member;
      }
    }
    return null;
  }
}
