package io.hotpair.transport.channel;

import io.aeron.exceptions.AeronEvent;

/** Reports that a process has followed a change of its host's interface or address (N6). */
public final class SocketsReopenedEvent extends AeronEvent {
  private static final long serialVersionUID = 1L;

  private final String text;

  public SocketsReopenedEvent(String text) {
    super(text);
    this.text = text;
  }

  /** Returns the message without Aeron's category prefix. */
  @Override
  public String getMessage() {
    return text;
  }
}
