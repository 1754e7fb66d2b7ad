package io.hotpair.engine.kernel.node.ring;

/** The state of a ring slot. */
public enum SlotState {
  /** A record that the primary has yet to sequence. Any other node drops it. */
  UNSEQUENCED,
  /** A record from the primary that has yet to be journaled. */
  SEQUENCED,
  /** A record that was read from this node's own journal. */
  REPLAYED,
  /**
   * A request that is local to this node. It is not journaled, but it is processed in order with
   * the records.
   */
  LOCAL,
  /** The marker at which a snapshot replaces the state and all earlier records. */
  SNAPSHOT,
  /** A record that is in the journal. */
  JOURNALED,
  /** A discarded slot. Its record was never sequenced, or was truncated. */
  DROPPED,
  /**
   * A discarded slot whose record is still in the journal, and will be replayed into a later slot.
   */
  MOVED;

  boolean mayBecome(SlotState next) {
    return switch (this) {
      case UNSEQUENCED -> next == this || next == LOCAL || next == JOURNALED || next == DROPPED;
      case SEQUENCED, REPLAYED -> next == JOURNALED;
      case JOURNALED -> next == MOVED || next == DROPPED;
      case LOCAL, SNAPSHOT, DROPPED, MOVED -> false;
    };
  }
}
