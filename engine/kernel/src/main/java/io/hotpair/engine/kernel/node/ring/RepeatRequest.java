package io.hotpair.engine.kernel.node.ring;

import io.hotpair.engine.kernel.state.OperationChecksums;

/** What a client asks a node to send again. */
public enum RepeatRequest {
  /** The confirmation of its session, after a repeated open or a probe. */
  OPENING,
  /** The checksums of its name's operations. */
  CHECKSUMS,
  /** The answer to the slot's client sequence. */
  ANSWER;

  /** The opening precedes the session's first operation. */
  public static final long OPENING_NUMBER = 0;

  /** Returns the request in a slot that {@link SlotPublisher#repeatRequest} has published. */
  public static RepeatRequest of(RingSlot slot) {
    if (slot.clientSequence() == OperationChecksums.REQUEST) {
      return CHECKSUMS;
    }
    return slot.clientSequence() == OPENING_NUMBER ? OPENING : ANSWER;
  }
}
