package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.protocol.View;

/**
 * Determines the highest rules version that all nodes of the cluster support, which is the version
 * that a primary may activate (I4). Only members are trusted to support the version that they have
 * reported. A node outside the view may restart with an older build. Sets of nodes are bit masks
 * with one bit per node id.
 */
public final class UpgradeRule {
  private final int nodeId;
  private final RuleVersions applicable;
  private final PeerTable peers;
  private long away;
  private long older;

  /**
   * Creates the rule.
   *
   * @param applicable the highest version that this node supports.
   */
  public UpgradeRule(int nodeId, RuleVersions applicable, PeerTable peers) {
    this.nodeId = nodeId;
    this.applicable = applicable;
    this.peers = peers;
  }

  /**
   * Returns the highest rules version that may be activated now, or {@code inForce} if no upgrade
   * is possible.
   *
   * @param without the nodes that do not block the upgrade while they are outside the view, with
   *     one bit per node id.
   */
  public RuleVersions highest(View view, RuleVersions inForce, long without) {
    away = 0;
    older = 0;
    RuleVersions all = applicable;
    for (int id = 0; id < NodeIds.MAX; id++) {
      long incarnation = view.incarnationOf(id);
      boolean isMember = incarnation != 0;
      long bit = 1L << id;
      boolean isAwaited = isMember || (peers.isExpected(id) && (without & bit) == 0);
      if (id == nodeId || !isAwaited) {
        continue;
      }
      // A node of the inactive site never becomes a member, so its last report has to do (X1).
      long reporter = peers.sites().isInactive(id) ? peers.incarnation(id) : incarnation;
      RuleVersions known = reporter != 0 ? peers.rules(id, reporter) : inForce;
      if (!known.covers(applicable)) {
        older |= isMember ? bit : 0;
        away |= isMember ? 0 : bit;
      }
      all = all.common(known);
    }
    return all.covers(inForce) ? all : inForce;
  }

  /**
   * Returns the nodes that block the upgrade because they are outside the view, with one bit per
   * node id.
   */
  public long away() {
    return away;
  }

  /**
   * Returns the members that block the upgrade because they run an older build, with one bit per
   * node id.
   */
  public long older() {
    return older;
  }
}
