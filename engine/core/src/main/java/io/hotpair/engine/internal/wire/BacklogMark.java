package io.hotpair.engine.internal.wire;

/**
 * Reports a backlog (L5) as the sequence of SESSION_OPENED or TAKES_NOTHING. Earlier clients ignore
 * the mark, and take the first message for a probe's response.
 */
public final class BacklogMark {
  public static final long SEQUENCE = 1;

  private BacklogMark() {}
}
