package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.NodeIds;
import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.protocol.View;

/**
 * Determines the highest rules version that all nodes of the cluster support, which is the version
 * that a primary may activate (I4). Only a member's supported version is reliable. A node outside
 * the view may come back with the same build or an older one, regardless of what it last reported.
 * Each set of nodes has one bit per node id.
 */
final class UpgradeRule {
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
  UpgradeRule(int nodeId, RuleVersions applicable, PeerTable peers) {
    this.nodeId = nodeId;
    this.applicable = applicable;
    this.peers = peers;
  }

  /**
   * Returns the highest version that may be activated now, or {@code inForce} if no upgrade is
   * possible.
   *
   * @param without the nodes to ignore while they are outside the view.
   */
  RuleVersions highest(View view, RuleVersions inForce, long without) {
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
      RuleVersions known = isMember ? peers.rules(id, incarnation) : inForce;
      if (!known.covers(applicable)) {
        older |= isMember ? bit : 0;
        away |= isMember ? 0 : bit;
      }
      all = all.common(known);
    }
    return all.covers(inForce) ? all : inForce;
  }

  /** Returns the nodes outside the view that block the upgrade to this node's version. */
  long away() {
    return away;
  }

  /** Returns the members that block the upgrade because they run an older build. */
  long older() {
    return older;
  }
}
