package io.hotpair.engine.kernel.node.ring;

/** Why the primary refuses to open a session. */
public enum RefusalCause {
  /** The cluster has its maximum number of sessions. */
  SESSION_LIMIT,
  /** The node lacks the resources for another client. */
  NO_RESOURCES;

  /** Returns the cause in a slot that {@link SlotPublisher#refusal} has published. */
  public static RefusalCause of(RingSlot slot) {
    return slot.clientSequence() == SESSION_LIMIT.code() ? SESSION_LIMIT : NO_RESOURCES;
  }

  /** A refusal has no client sequence, so that field of the slot carries this code. */
  long code() {
    return this == SESSION_LIMIT ? 1 : 0;
  }
}
