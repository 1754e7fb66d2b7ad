package io.hotpair.engine.kernel.state;

import io.hotpair.engine.service.CloseReason;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The sessions as the service sees them (G1). For the service, a session ends with its one {@code
 * onSessionClose} call. That call precedes the SESSION_CLOSE record if the service itself has
 * closed the session. Not thread-safe.
 */
final class ServiceSessions {
  private final Long2ObjectHashMap<Session> sessions;
  private final ServiceCalls calls;
  private final AnswerOutput output;

  /** The sessions that the service has closed in the current record, and was not yet told of. */
  private final Queue<Session> closing = new ArrayDeque<>();

  /** The session whose end is being reported, or null. */
  private Session ending;

  private boolean areSendersKnown;

  ServiceSessions(Long2ObjectHashMap<Session> sessions, ServiceCalls calls, AnswerOutput output) {
    this.sessions = sessions;
    this.calls = calls;
    this.output = output;
  }

  /** Sets whether the rules version has the callbacks and calls that earlier releases lack. */
  void enable(boolean value) {
    areSendersKnown = value;
  }

  /** Returns a session that has not ended for the service, or null. */
  Session find(long sessionId) {
    if (ending != null && ending.id() == sessionId) {
      return ending;
    }
    Session session = sessions.get(sessionId);
    boolean hasEnded = session != null && session.isClosedByService() && !closing.contains(session);
    return hasEnded ? null : session;
  }

  void onNamed(Session session, long timestampNs) {
    if (areSendersKnown) {
      calls.onSessionNamed(session.id(), session.name(), timestampNs);
    }
  }

  /** Reports the sessions that got their names before the service could be told, ordered by id. */
  void reportEarlierNames(long timestampNs, Runnable beforeEach) {
    long[] ids = sessions.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
    for (long id : ids) {
      Session session = sessions.get(id);
      if (session.naming() == Session.Naming.NAMED && !session.isClosedByService()) {
        beforeEach.run();
        onNamed(session, timestampNs);
        finishClosing(timestampNs);
      }
    }
  }

  /** Handles a SESSION_CLOSE record, after the session has left the table. */
  void onClosed(Session session, long timestampNs, CloseReason recorded) {
    if (!areSendersKnown) {
      calls.onSessionClose(session.id(), timestampNs);
    } else if (!session.isClosedByService()) {
      boolean isReplaced = session.naming() == Session.Naming.FENCED;
      report(session, timestampNs, isReplaced ? CloseReason.REPLACED : recorded);
    }
  }

  private void report(Session session, long timestampNs, CloseReason reason) {
    ending = session;
    calls.onSessionClose(session.id(), timestampNs, reason);
    ending = null;
  }

  boolean close(long sessionId) {
    if (!calls.isApplyingRecord()) {
      throw new IllegalStateException(
          "closeSession changes the state, so call it only for an operation, a timer or a session");
    }
    Session session = sessions.get(sessionId);
    if (!areSendersKnown || session == null || !session.isRemote() || session.isClosedByService()) {
      return false;
    }
    session.onClosedByService();
    closing.add(session);
    return true;
  }

  /**
   * Reports what the service has closed. Call this last for a record, so that no call is nested.
   */
  void finishClosing(long timestampNs) {
    while (!closing.isEmpty()) {
      Session session = closing.remove();
      report(session, timestampNs, CloseReason.SERVICE);
      output.onClosedByService(session);
    }
  }
}
