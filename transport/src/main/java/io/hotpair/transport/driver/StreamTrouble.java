package io.hotpair.transport.driver;

import io.aeron.exceptions.AeronEvent;

/**
 * Reports a failure that affects only one stream, such as a lack of counters or file descriptors.
 * The other streams keep working.
 */
public final class StreamTrouble extends AeronEvent {
  private static final long serialVersionUID = 1L;

  private final String text;

  StreamTrouble(Exception cause) {
    super(cause.getMessage());
    text = "a stream has failed: " + cause;
  }

  /** Returns the message without Aeron's category prefix. */
  @Override
  public String getMessage() {
    return text;
  }
}
