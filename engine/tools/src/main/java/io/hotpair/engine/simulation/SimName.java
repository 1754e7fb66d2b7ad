package io.hotpair.engine.simulation;

import io.hotpair.engine.kernel.client.NameClaim;
import io.hotpair.engine.kernel.state.NameReply;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.NamedSessionListener;
import io.hotpair.engine.session.SessionName;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The session name of one simulated client. The name is opened with the production {@link
 * NameClaim}. The client runs only one process at a time, so the cluster must never fence the
 * running process (C2).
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

  /** Discards the pending claim on the session name when the client begins a new session. */
  void onBegin() {
    claim = null;
  }

  /**
   * Handles a crash of the client by forgetting its previous session. The restarted client knows
   * only the session name.
   */
  void onCrash() {
    previous = null;
  }

  /**
   * Starts claiming the session name for a session that has just opened.
   *
   * @param answered the client sequence up to which the client has received all answers.
   */
  void onSessionOpened(long sessionId, long answered) {
    if (claim == null) {
      SessionName wanted = previous == null ? SessionName.of(name) : previous.resume();
      claim =
          new NameClaim(
              wanted.withAnswersAfter(answered), sessionId, RunParameters.SESSION_WINDOW, this);
    }
  }

  /**
   * Returns the next request of the claim on the session name, or null if the session is not open
   * yet.
   */
  NameRequest request() {
    return claim == null ? null : claim.request();
  }

  /**
   * Handles the cluster's reply to a name request. Returns true if the client must send the next
   * request immediately.
   */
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
