package io.hotpair.transport.channel;

import io.aeron.exceptions.AeronEvent;

/** Reports that a host of the topology cannot be resolved, or has a new address. */
public final class HostNameEvent extends AeronEvent {
  private static final long serialVersionUID = 1L;

  private final String text;
  private final String host;
  private final boolean isKnown;

  HostNameEvent(String host, boolean isKnown, String what) {
    super(what);
    text = "host " + host + " " + what;
    this.host = host;
    this.isKnown = isKnown;
  }

  /** Returns the message without Aeron's category prefix. */
  @Override
  public String getMessage() {
    return text;
  }

  /** Returns the host's name. */
  public String host() {
    return host;
  }

  /** Returns whether the host now has an address. */
  public boolean isKnown() {
    return isKnown;
  }
}
