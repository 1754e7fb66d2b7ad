package io.hotpair.engine.internal.wire;

/** Reports a backlog (L5) as the sequence of SESSION_OPENED or TAKES_NOTHING. */
public final class BacklogMark {
  public static final long SEQUENCE = 1;

  private BacklogMark() {}
}
