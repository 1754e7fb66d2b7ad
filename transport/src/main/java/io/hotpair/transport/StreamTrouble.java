package io.hotpair.transport;

import io.aeron.exceptions.AeronEvent;

/**
 * A media driver, or its client, could not do something for one stream: there was no counter or no
 * file left, say. Whoever has the other streams goes on.
 */
public final class StreamTrouble extends AeronEvent {
  private static final long serialVersionUID = 1L;

  private final String text;

  StreamTrouble(Exception cause) {
    super(cause.getMessage());
    text = "a stream has failed: " + cause;
  }

  /** Without the category that Aeron puts before it. */
  @Override
  public String getMessage() {
    return text;
  }
}
