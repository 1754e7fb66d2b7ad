package io.hotpair.transport;

import io.aeron.exceptions.AeronEvent;

/** Somebody on the network is not heard for want of the right key; or has been silent since. */
public final class KeyEvent extends AeronEvent {
  private static final long serialVersionUID = 1L;

  private final String text;
  private final String subject;
  private final boolean isOver;

  KeyEvent(String subject, String text, boolean isOver) {
    super(text);
    this.text = text;
    this.subject = subject;
    this.isOver = isOver;
  }

  /** Without the category that Aeron puts before it. */
  @Override
  public String getMessage() {
    return text;
  }

  /** What it is about, the same when that has ended. */
  public String subject() {
    return subject;
  }

  /** Whether the event is about an unreadable key file, and not about a sender. */
  public boolean isAboutFile() {
    return subject.equals(DriverKeys.UNREADABLE);
  }

  /** Whether it has ended. */
  public boolean isOver() {
    return isOver;
  }
}
