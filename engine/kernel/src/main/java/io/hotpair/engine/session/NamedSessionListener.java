package io.hotpair.engine.session;

/**
 * Receives the life-cycle events of a named session. The listeners of remote and in-process clients
 * both extend this interface. Every event except {@link #onNameOpened} ends the session, and a
 * session ends at most once.
 */
public interface NamedSessionListener {
  /**
   * Called when the name is open, before any answer is delivered.
   *
   * @param session shows which operations of earlier sessions were applied.
   */
  default void onNameOpened(NamedSession session) {}

  /**
   * Called when another process has taken over the name. Do not open the name again, because that
   * would evict the other process. The default implementation calls {@link #onSessionLost}.
   *
   * @param lastApplied the client sequence of this process's last applied operation. Later
   *     operations will never be applied. The value is {@link NamedSession#UNKNOWN} if {@link
   *     NamedSession#resume} was refused. The outcome of unanswered operations then stays unknown.
   * @param reason a human-readable explanation.
   */
  default void onFenced(long lastApplied, String reason) {
    onSessionLost(reason);
  }

  /**
   * Called when the cluster refuses to open the name. Either the name belongs to another client
   * key, or the cluster already has {@link SessionName#MAX_NAMES} names. The default implementation
   * calls {@link #onSessionLost}.
   *
   * @param reason the cause and the remedy.
   */
  default void onNameRefused(String reason) {
    onSessionLost(reason);
  }

  /** Called when the cluster has released and forgotten the name, at this client's request. */
  default void onNameReleased() {}

  /**
   * Called when the session has ended, but its name still exists. Open a session with {@link
   * NamedSession#resume} to learn which operations were applied, and to continue.
   *
   * @param reason a human-readable explanation.
   */
  default void onSessionLost(String reason) {}
}
