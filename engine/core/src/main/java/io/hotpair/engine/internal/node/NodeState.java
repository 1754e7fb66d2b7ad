package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.NodeRole;

/**
 * Where a node is on its way. {@link #of} has all transitions: what it looks at is changed by
 * views, by what the journal comes to hold, and by the primary's word on where both journals part.
 *
 * <pre>
 *                 ┌─▶ PROMOTED ─▶ SEQUENCING            the view names it primary
 *   RECOVERING ─▶ REPLAYING
 *                 └─▶ ALIGNING ─▶ CATCHING_UP ─▶ JOINING ─▶ HOT     it follows another one
 *                                      └─▶ OBSERVING
 * </pre>
 */
public enum NodeState {
  /** Not told its role in this incarnation yet. */
  RECOVERING,
  /** What its own journal holds goes through the ring. */
  REPLAYING,
  /** Asks the primary where its journal ends in the primary's (P6). */
  ALIGNING,
  /** Gets what it misses of the primary's journal (P8 a). */
  CATCHING_UP,
  /** Keeps level with the primary, and may be admitted (P8 b). */
  JOINING,
  /** A member that is level: it applies and answers. */
  HOT,
  /** Primary, and its EpochStart record is not journaled yet. */
  PROMOTED,
  /** Primary: gives out sequences. */
  SEQUENCING,
  /** Follows the pair without ever being a member (P12). */
  OBSERVING;

  static NodeState of(ReplicaProtocol protocol, boolean isReplayed) {
    NodeRole role = protocol.role();
    if (role == NodeRole.RECOVERING) {
      return RECOVERING;
    }
    if (isReplayed && protocol.isAligned()) {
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
    return role == NodeRole.OBSERVER ? OBSERVING : CATCHING_UP;
  }
}
