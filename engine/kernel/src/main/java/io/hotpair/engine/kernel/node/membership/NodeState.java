package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.NodeRole;

/**
 * The lifecycle state of a node. {@link #of} derives the state from the installed view, the
 * journal's contents and the result of alignment with the primary.
 *
 * <pre>
 *                 ┌─▶ PROMOTED ─▶ SEQUENCING            as the primary
 *   RECOVERING ─▶ REPLAYING
 *                 └─▶ ALIGNING ─▶ CATCHING_UP ─▶ JOINING ─▶ HOT     as a standby
 *                                      └─▶ OBSERVING
 * </pre>
 */
public enum NodeState {
  /** The process has not received its first view yet. */
  RECOVERING,
  /** The node is replaying its own journal through the ring. */
  REPLAYING,
  /** The node is finding the common prefix of its journal and the primary's (P6). */
  ALIGNING,
  /** The node is fetching missing records from the primary's journal (P8 a). */
  CATCHING_UP,
  /** The node is keeping up with the primary, and may be added to the view (P8 b). */
  JOINING,
  /** The node is a caught-up hot standby. It applies records and answers clients. */
  HOT,
  /** The node is the primary, but has not journaled its EpochStart record yet. */
  PROMOTED,
  /** The node is the primary, and assigns sequence numbers. */
  SEQUENCING,
  /** The node replicates the cluster as an observer (P12), or in the inactive site (X1). */
  OBSERVING;

  public static NodeState of(ReplicaProtocol protocol, boolean isReplayed) {
    NodeRole role = protocol.role();
    if (role == NodeRole.RECOVERING) {
      return RECOVERING;
    }
    if (isReplayed && protocol.isAligned() && !protocol.isInactive()) {
      return switch (role) {
        case PRIMARY -> SEQUENCING;
        case HOT -> HOT;
        default -> JOINING;
      };
    }
    if (role == NodeRole.PRIMARY) {
      return isReplayed ? PROMOTED : REPLAYING;
    }
    if (!protocol.isPrefix()) {
      return ALIGNING;
    }
    if (!isReplayed) {
      return REPLAYING;
    }
    return role.isBystander() ? OBSERVING : CATCHING_UP;
  }
}
