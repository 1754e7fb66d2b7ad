package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks a change of the configured nodes. Adding a node is always safe, because it takes part in
 * nothing until it joins a view. Removing one is safe unless a view still needs it.
 */
public final class NodeListRule {
  private NodeListRule() {}

  /** The members and former members that are not listed; empty if the list is safe. */
  public static List<Integer> missing(Set<Integer> nodeIds, View view, List<Member> former) {
    return Stream.concat(view.members().stream(), former.stream())
        .map(Member::nodeId)
        .filter(id -> !nodeIds.contains(id))
        .distinct()
        .toList();
  }
}
