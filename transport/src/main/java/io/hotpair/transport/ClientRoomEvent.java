package io.hotpair.transport;

import io.aeron.exceptions.AeronEvent;

/** A node takes no further clients, or takes them again. */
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

  /** Without the category that Aeron puts before it. */
  @Override
  public String getMessage() {
    return text;
  }

  /** Whether something is lacking. */
  public boolean isLacking() {
    return isLacking;
  }
}
