package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks a change to the list of configured nodes. Adding a node is always safe, because the node
 * has no effect until it joins a view. Removing a node is safe unless it is a member, or a former
 * member that a cold start still needs.
 */
public final class NodeListRule {
  private NodeListRule() {}

  /**
   * Returns the members and former members that are not in {@code nodeIds}. An empty result means
   * that the node list is safe to use.
   */
  public static List<Integer> missing(Set<Integer> nodeIds, View view, List<Member> former) {
    return Stream.concat(view.members().stream(), former.stream())
        .map(Member::nodeId)
        .filter(id -> !nodeIds.contains(id))
        .distinct()
        .toList();
  }
}
