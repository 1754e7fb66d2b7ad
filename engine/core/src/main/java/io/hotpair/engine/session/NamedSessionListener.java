package io.hotpair.engine.session;

import org.jspecify.annotations.NullMarked;

/**
 * Receives the life cycle of a named session. The listeners of remote and in-process clients both
 * extend this interface. Every method but {@link #onNameOpened} ends the session, and a session
 * ends at most once.
 */
@NullMarked
public interface NamedSessionListener {
  /**
   * The name is open. Called before any answer is delivered.
   *
   * @param session says which operations of earlier sessions were applied.
   */
  default void onNameOpened(NamedSession session) {}

  /**
   * Another process has the name now. Do not open it again: that would evict the successor. By
   * default this calls {@link #onSessionLost}.
   *
   * @param lastApplied this process's operations up to this client sequence were applied, and the
   *     later ones never will be. It is {@link NamedSession#UNKNOWN} if {@link NamedSession#resume}
   *     was refused; the outcome of unanswered operations then stays unknown.
   * @param reason for people.
   */
  default void onFenced(long lastApplied, String reason) {
    onSessionLost(reason);
  }

  /**
   * The name was not opened: it belongs to another client key, or the cluster already has {@link
   * SessionName#MAX_NAMES} names. By default this calls {@link #onSessionLost}.
   *
   * @param reason the cause and the remedy.
   */
  default void onNameRefused(String reason) {
    onSessionLost(reason);
  }

  /** The name was released at this client's request, and the cluster has forgotten it. */
  default void onNameReleased() {}

  /**
   * The session has ended, but the name remains. Open {@link NamedSession#resume} to learn which
   * operations were applied, and to continue.
   *
   * @param reason for people.
   */
  default void onSessionLost(String reason) {}
}
