package io.hotpair.engine.kernel.model;

/** The kinds of session. Records store the kind as the sign of the id, and 0 for no session. */
public final class SessionIds {
  private SessionIds() {}

  /** Returns whether the session's client is another process. */
  public static boolean isRemote(long id) {
    return id > 0;
  }

  /** Returns whether the session belongs to an in-process client or a link. */
  public static boolean isInProcess(long id) {
    return id < 0;
  }
}
