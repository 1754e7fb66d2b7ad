package io.hotpair.engine.kernel.watchdog.status;

import java.util.List;
import java.util.Set;

/**
 * Describes what {@code hotpair accept} would do, for an operator to confirm.
 *
 * @param reason why the watchdog is blocked.
 * @param nodes the nodes whose directories have moved. The list is empty if the register has moved
 *     instead.
 * @param version the version of the view for which the plan is valid.
 */
public record AcceptancePlan(Reason reason, List<AwaitedNode> nodes, long version) {
  /**
   * Creates a plan from a blocker's remedies. The plan accepts the moved directories of the given
   * nodes. If no nodes are given, the plan accepts everything that has moved.
   */
  public static AcceptancePlan of(Blocker blocker, Set<Integer> nodeIds, long version) {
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
