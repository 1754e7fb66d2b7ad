package io.hotpair.transport.memory;

import io.aeron.exceptions.AeronEvent;

/** Reports that a node has stopped or resumed accepting new clients. */
public final class ClientRoomEvent extends AeronEvent {
  private static final long serialVersionUID = 1L;

  private final String text;
  private final boolean isLacking;

  ClientRoomEvent(String lack) {
    super(lack);
    isLacking = lack != null;
    text =
        isLacking
            ? "This node refuses new clients: " + lack
            : "This node accepts new clients again";
  }

  /** Returns the message without Aeron's category prefix. */
  @Override
  public String getMessage() {
    return text;
  }

  /** Returns true if the node lacks a resource and refuses new clients. */
  public boolean isLacking() {
    return isLacking;
  }
}
