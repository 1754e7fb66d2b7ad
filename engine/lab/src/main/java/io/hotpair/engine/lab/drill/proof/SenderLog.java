package io.hotpair.engine.lab.drill.proof;

import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import java.util.BitSet;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;

/**
 * The session and the client sequence of each operation. It is empty unless the operations name
 * their senders.
 */
final class SenderLog {
  private final Long2ObjectHashMap<Sent> bySession = new Long2ObjectHashMap<>();

  /** The numbers of a session's operations, whose client sequences have no gaps. */
  private record Sent(long firstClientSequence, IntArrayList numbers) {}

  /** The last session of each operation. An earlier one was closed before it could apply it. */
  private final LongArrayList sessionIds = new LongArrayList();

  void put(int number, long sessionId, long clientSequence) {
    Sent sent = bySession.get(sessionId);
    if (sent == null) {
      sent = new Sent(clientSequence, new IntArrayList());
      bySession.put(sessionId, sent);
    }
    sent.numbers().addInt(number);
    if (number > sessionIds.size()) {
      sessionIds.addLong(sessionId);
    } else {
      sessionIds.setLong(number - 1, sessionId);
    }
  }

  boolean isEmpty() {
    return sessionIds.isEmpty();
  }

  /** Returns an operation's number, or 0 if that session was not the last to send it. */
  int numberOf(long sessionId, long clientSequence) {
    Sent sent = bySession.get(sessionId);
    long index = sent == null ? -1 : clientSequence - sent.firstClientSequence();
    int number =
        index < 0 || index >= sent.numbers().size() ? 0 : sent.numbers().getInt((int) index);
    return number != 0 && sessionIds.getLong(number - 1) == sessionId ? number : 0;
  }

  /** Returns the numbers of the operations that a state contains. */
  BitSet containedIn(ReplicatedState state) {
    BitSet contained = new BitSet();
    bySession.forEach((id, sent) -> {
      Session session = state.session(id);
      long last =
          session != null
              ? session.lastClientSequence()
              : state.closedSessions().contains(id) ? Long.MAX_VALUE : 0;
      long first = sent.firstClientSequence();
      for (long each = first; each <= last && each - first < sent.numbers().size(); each++) {
        contained.set(numberOf(id, each));
      }
    });
    contained.clear(0);
    return contained;
  }
}
