package io.hotpair.engine.internal.protocol.watchdog;

import java.util.List;
import java.util.Set;

/**
 * What {@code hotpair accept} would confirm.
 *
 * @param reason why the watchdog is blocked.
 * @param nodes whose directories have moved; empty if the register has moved.
 * @param version of the view for which the plan holds.
 */
public record AcceptancePlan(Reason reason, List<AwaitedNode> nodes, long version) {
  /** Selects from a blocker's remedies: the given nodes, or everything if none is given. */
  static AcceptancePlan of(Blocker blocker, Set<Integer> nodeIds, long version) {
    List<AwaitedNode> moved =
        blocker
            .remedy(Remedy.AcceptDirectories.class)
            .map(Remedy.AcceptDirectories::nodes)
            .orElse(List.of());
    for (int nodeId : nodeIds) {
      if (!AwaitedNode.ids(moved).contains(nodeId)) {
        throw new SpentDecisionException(OperatorTexts.nothingToAccept(nodeId, blocker));
      }
    }
    if (moved.isEmpty() && blocker.remedy(Remedy.AcceptRegister.class).isEmpty()) {
      throw new SpentDecisionException(OperatorTexts.nothingToAccept(-1, blocker));
    }
    return new AcceptancePlan(
        blocker.reason(),
        moved.stream()
            .filter(node -> nodeIds.isEmpty() || nodeIds.contains(node.nodeId()))
            .toList(),
        version);
  }
}
