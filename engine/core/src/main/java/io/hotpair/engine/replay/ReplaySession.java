package io.hotpair.engine.replay;

/**
 * A change of a named session during a replay.
 *
 * @param name the session name, or for {@link Kind#LOGIN_REFUSED} the requested one.
 * @param clientKey the name of the session's client key, or an empty string.
 * @param sequence the record that caused the change.
 * @param reason why a login was refused, or for a close the name of a {@link
 *     io.hotpair.engine.service.CloseReason} or RELEASED. It is empty for a login.
 */
public record ReplaySession(
    Kind kind,
    long sessionId,
    String name,
    String clientKey,
    long sequence,
    long timestampNs,
    String reason) {
  /** What has happened to the session. */
  public enum Kind {
    /** The session has opened its name. */
    LOGIN,
    /** The cluster has refused to open the name for the session. */
    LOGIN_REFUSED,
    /** The session can send no further operation under its name. */
    CLOSE
  }
}
