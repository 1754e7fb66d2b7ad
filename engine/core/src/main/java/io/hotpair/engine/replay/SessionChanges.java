package io.hotpair.engine.replay;

import io.hotpair.engine.kernel.state.CloseRecord;
import io.hotpair.engine.kernel.state.NameReply;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import io.hotpair.engine.replay.ReplaySession.Kind;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.sbe.NameResult;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a record does to named sessions. The replicated state reports repeated requests too,
 * so this class compares each session with its state before the record. Not thread-safe.
 */
final class SessionChanges {
  private final ReplicatedState state;
  private final Consumer<ReplaySession> listener;
  private @Nullable RecordFields record;

  /** Whether the record's own session had a name, and whether it had ended, before the record. */
  private boolean wasNamed;

  private boolean hadEnded;

  SessionChanges(ReplicatedState state, Consumer<ReplaySession> listener) {
    this.state = state;
    this.listener = listener;
  }

  void before(RecordFields next) {
    record = next;
    Session session = state.session(next.sessionId());
    wasNamed = session != null && !session.name().isEmpty();
    hadEnded = session != null && (session.hasLostName() || session.isClosedByService());
  }

  void onNameReply(Session session, NameReply reply) {
    if (hadEnded) {
      return;
    }
    reportLogin(session);
    if (session.hasLostName()) {
      report(Kind.CLOSE, session, session.name(), "RELEASED");
    } else if (!wasNamed && reply.result() == NameResult.REFUSED) {
      NameRequest request =
          NameRequest.decode(record.buffer(), record.payloadOffset(), record.payloadLength());
      report(Kind.LOGIN_REFUSED, session, request.name(), reply.reason());
    }
  }

  private void reportLogin(Session session) {
    if (!wasNamed && !session.name().isEmpty() && session.id() == record.sessionId()) {
      wasNamed = true;
      report(Kind.LOGIN, session, session.name(), "");
    }
  }

  void onNameLost(Session session) {
    if (state.session(session.id()) != null && !session.isClosedByService()) {
      report(Kind.CLOSE, session, session.name(), CloseReason.REPLACED.name());
    }
  }

  void onClosedByService(Session session) {
    reportLogin(session); // a session that is closed at its login gets no reply
    if (!session.hasLostName() && !(hadEnded && session.id() == record.sessionId())) {
      report(Kind.CLOSE, session, session.name(), CloseReason.SERVICE.name());
    }
  }

  void onClosed(Session session) {
    if (!hadEnded) {
      CloseReason reason =
          CloseRecord.decode(record.buffer(), record.payloadOffset(), record.payloadLength());
      report(Kind.CLOSE, session, session.name(), reason.name());
    }
  }

  private void report(Kind kind, Session session, String name, String reason) {
    if (!name.isEmpty()) {
      listener.accept(
          new ReplaySession(
              kind,
              session.id(),
              name,
              session.clientKey(),
              record.sequence(),
              record.timestampNs(),
              reason));
    }
  }

  /** Explains why the state has just ignored an operation of a session. */
  String whyIgnored(long sessionId) {
    Session session = state.session(sessionId);
    if (session == null) {
      return "its session was closed";
    }
    if (session.isClosedByService()) {
      return "the service had closed its session";
    }
    return session.hasLostName()
        ? "its session had been replaced, or had released its name"
        : "an earlier operation of its session was missing";
  }
}
