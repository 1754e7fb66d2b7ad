package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import org.agrona.collections.LongArrayList;

/**
 * The session and the client sequence of each operation. It is empty unless the operations name
 * their senders.
 */
final class SenderLog {
  private final LongArrayList sessionIds = new LongArrayList();
  private final LongArrayList clientSequences = new LongArrayList();

  void put(int number, long sessionId, long clientSequence) {
    if (number > sessionIds.size()) {
      sessionIds.addLong(sessionId);
      clientSequences.addLong(clientSequence);
    } else {
      sessionIds.setLong(number - 1, sessionId);
      clientSequences.setLong(number - 1, clientSequence);
    }
  }

  boolean isEmpty() {
    return sessionIds.isEmpty();
  }

  boolean matches(int number, long sessionId, long clientSequence) {
    return number <= sessionIds.size()
        && sessionIds.getLong(number - 1) == sessionId
        && clientSequences.getLong(number - 1) == clientSequence;
  }

  /** Returns the number of the last operation that a state contains, or 0. */
  int lastIn(ReplicatedState state) {
    for (int i = sessionIds.size() - 1; i >= 0; i--) {
      Session session = state.session(sessionIds.getLong(i));
      if (session == null
          ? state.closedSessions().contains(sessionIds.getLong(i))
          : clientSequences.getLong(i) <= session.lastClientSequence()) {
        return i + 1;
      }
    }
    return 0;
  }
}
