package io.hotpair.transport.socket;

import io.aeron.exceptions.AeronEvent;

/** Reports a network path that loses datagrams. The event is repeated while the problem lasts. */
public final class PathEvent extends AeronEvent {
  private static final long serialVersionUID = 1L;

  /** What is wrong with the path. */
  public enum Kind {
    SEND_FAILED,
    LARGE_DATAGRAMS_LOST
  }

  private final Kind kind;
  private final String host;
  private final String text;

  PathEvent(Kind kind, String host, String text) {
    super(text);
    this.kind = kind;
    this.host = host;
    this.text = text;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the address of the other host or of the multicast group. */
  public String host() {
    return host;
  }

  /** Returns the message without Aeron's category prefix. */
  @Override
  public String getMessage() {
    return text;
  }
}
