package io.hotpair.transport.keys;

import io.aeron.exceptions.AeronEvent;

/**
 * Reports the start or end of a key problem: a sender with a missing or wrong key, or an unreadable
 * key file.
 */
public final class KeyEvent extends AeronEvent {
  public static final String UNREADABLE = "file";

  private static final long serialVersionUID = 1L;

  private final String text;
  private final String subject;
  private final boolean isOver;

  public KeyEvent(String subject, String text, boolean isOver) {
    super(text);
    this.text = text;
    this.subject = subject;
    this.isOver = isOver;
  }

  /** Returns the message without Aeron's category prefix. */
  @Override
  public String getMessage() {
    return text;
  }

  /**
   * Returns an identifier of the problem. The events for the start and the end of a problem have
   * the same identifier.
   */
  public String subject() {
    return subject;
  }

  /** Returns whether the event is about an unreadable key file rather than a sender. */
  public boolean isAboutFile() {
    return subject.equals(UNREADABLE);
  }

  /** Returns whether the problem has ended. */
  public boolean isOver() {
    return isOver;
  }
}
