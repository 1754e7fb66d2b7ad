package io.hotpair.engine.kernel.watchdog.registration;

import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks members that were dropped from the view, but that a cold start may still need (P7). The
 * remaining members may have died after their last heartbeats, so a new view may contain only dead
 * processes. In that case, a dropped member may have the latest data. A dropped member therefore
 * stays on the list until a member has installed the new view.
 */
public final class FormerMembers {
  private FormerMembers() {}

  /**
   * Returns the list of former members that applies after the view changes from {@code view} to
   * {@code next}.
   */
  public static List<Member> after(View view, List<Member> former, View next) {
    assert next.version() > view.version() : "the next view is newer";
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

  /** Returns whether a heartbeat shows that a member has installed the given view. */
  public static boolean isInstalled(View view, NodeReport report) {
    return report.version() == view.version() && view.names(report.nodeId(), report.incarnation());
  }

  /**
   * Returns the node's entry among the view's members or the former members, or null if the node is
   * in neither list.
   */
  public static Member neededAs(int nodeId, View view, List<Member> former) {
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
