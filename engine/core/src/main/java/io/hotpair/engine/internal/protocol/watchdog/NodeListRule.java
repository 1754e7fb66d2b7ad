package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which nodes a register may list from its next opening on. A node that is new there takes part in
 * nothing before it is admitted to a view, and one that no view needs is missed by nobody.
 */
public final class NodeListRule {
  private NodeListRule() {}

  /**
   * Members, and former ones, that are not listed and may hold answers that no other node has; none
   * if the list may be.
   */
  public static List<Integer> missing(Set<Integer> nodeIds, View view, List<Member> former) {
    return Stream.concat(view.members().stream(), former.stream())
        .map(Member::nodeId)
        .filter(id -> !nodeIds.contains(id))
        .distinct()
        .toList();
  }
}
