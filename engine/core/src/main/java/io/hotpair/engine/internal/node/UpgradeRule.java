package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.NodeIds;
import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.protocol.View;

/**
 * Which rules a primary may put in force (I4): those that all nodes of the pair can apply. Only of
 * a member it is known what it can: another node may come back with the build that it had, or with
 * an older one, whatever was heard of it last. Sets of nodes have one bit for each id.
 */
final class UpgradeRule {
  private final int nodeId;
  private final RuleVersions applicable;
  private final PeerTable peers;
  private long away;
  private long older;

  /** With the highest versions that this node can apply. */
  UpgradeRule(int nodeId, RuleVersions applicable, PeerTable peers) {
    this.nodeId = nodeId;
    this.applicable = applicable;
    this.peers = peers;
  }

  /**
   * The highest versions that may be in force now; those in force where nothing may change. Nodes
   * in {@code without} are not waited for while they are no members.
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

  /** The nodes without which the primary could put its own versions in force: no members. */
  long away() {
    return away;
  }

  /** The same of members, which run an older build. */
  long older() {
    return older;
  }
}
