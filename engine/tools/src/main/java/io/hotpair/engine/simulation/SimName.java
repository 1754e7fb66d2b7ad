package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.session.NameClaim;
import io.hotpair.engine.internal.session.NameReply;
import io.hotpair.engine.internal.session.NameRequest;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.NamedSessionListener;
import io.hotpair.engine.session.SessionName;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The session name of one simulated client, opened with the production {@link NameClaim}. Only one
 * process of that client lives at a time, so that process must never be fenced (C2).
 */
final class SimName implements NamedSessionListener {
  private final String name;
  private final Consumer<NamedSession> onOpened;
  private NameClaim claim;

  /** The running process's latest session, or null if it has had none. */
  private NamedSession previous;

  SimName(String name, Consumer<NamedSession> onOpened) {
    this.name = name;
    this.onOpened = onOpened;
  }

  /** Resets the claim when the client begins a new session. */
  void onBegin() {
    claim = null;
  }

  /** Forgets the previous session, because the next process knows only the name. */
  void onCrash() {
    previous = null;
  }

  /**
   * Starts claiming the name for an open session. The caller has all answers up to {@code
   * answered}.
   */
  void onSessionOpened(long sessionId, long answered) {
    if (claim == null) {
      SessionName wanted = previous == null ? SessionName.of(name) : previous.resume();
      claim =
          new NameClaim(
              wanted.withAnswersAfter(answered), sessionId, RunParameters.SESSION_WINDOW, this);
    }
  }

  /** Returns the request to send, or null until the session exists. */
  NameRequest request() {
    return claim == null ? null : claim.request();
  }

  /** Returns true if a new request is due at once. */
  boolean onReply(byte[] bytes) {
    return claim.onReply(NameReply.decode(new UnsafeBuffer(bytes), 0, bytes.length));
  }

  @Override
  public void onNameOpened(NamedSession session) {
    previous = session;
    onOpened.accept(session);
  }

  @Override
  public void onSessionLost(String reason) {
    throw new Violation("live-clients-keep-their-name", reason);
  }
}
