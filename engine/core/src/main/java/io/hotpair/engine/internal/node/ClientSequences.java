package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.session.ClosedSessions;
import io.hotpair.journal.sbe.RecordKind;
import java.util.function.LongConsumer;
import org.agrona.collections.Long2LongHashMap;

/**
 * For each session the last client sequence that is in the journal, or about to be: what the
 * primary compares ingress with, so that every operation is sequenced once and in the client's
 * order. Follows drops and cuts. Sequencing thread.
 */
public final class ClientSequences {
  /** In place of a client sequence, for a session that does not exist. */
  public static final long UNKNOWN = -1;

  private final Long2LongHashMap lastOf = new Long2LongHashMap(UNKNOWN);
  private final Long2LongHashMap seenOf = new Long2LongHashMap(UNKNOWN);
  private final Long2LongHashMap lastQueryOf = new Long2LongHashMap(UNKNOWN);
  private final ClosedSessions closed = new ClosedSessions();

  /**
   * The last client sequence of a session; {@link #UNKNOWN} if there is no such session; 0 if it
   * has not offered anything.
   */
  public long last(long sessionId) {
    return lastOf.get(sessionId);
  }

  /** The highest number of a session's queries that this node has seen in a record, if any. */
  long lastQuery(long sessionId) {
    return lastQueryOf.get(sessionId);
  }

  /**
   * Whether a session is remembered to be over, so that what its client sent then must not open it
   * again.
   */
  public boolean isClosed(long sessionId) {
    return closed.contains(sessionId);
  }

  /** How many sessions of remote clients there are. Looks at each: not for the hot path. */
  public int remoteSessions() {
    int count = 0;
    Long2LongHashMap.KeyIterator ids = lastOf.keySet().iterator();
    while (ids.hasNext()) {
      count += ids.nextValue() > 0 ? 1 : 0;
    }
    return count;
  }

  /** Visits the id of every session, in no particular order. */
  public void forEachSession(LongConsumer visitor) {
    Long2LongHashMap.KeyIterator ids = lastOf.keySet().iterator();
    while (ids.hasNext()) {
      visitor.accept(ids.nextValue());
    }
  }

  /** Forgets all sessions. */
  void clear() {
    lastOf.clear();
    seenOf.clear();
    lastQueryOf.clear();
    closed.clear();
  }

  /** A session out of a snapshot. */
  void restore(long sessionId, long lastClientSequence) {
    lastOf.put(sessionId, lastClientSequence);
  }

  /** A session that is over, out of a snapshot. */
  void restoreClosed(long sessionId) {
    closed.add(sessionId);
  }

  /**
   * An operation arrived from its client. Returns true if this node saw it arrive before, so that
   * its client is repeating it.
   */
  boolean onSeen(long sessionId, long clientSequence) {
    if (clientSequence <= seenOf.get(sessionId)) {
      return true;
    }
    seenOf.put(sessionId, clientSequence);
    return false;
  }

  void onTaken(RecordKind kind, long sessionId, long clientSequence) {
    if (kind == RecordKind.OPERATION) {
      long last = lastOf.get(sessionId);
      if (last != UNKNOWN && clientSequence > last) {
        lastOf.put(sessionId, clientSequence);
      }
    } else if (kind == RecordKind.SESSION_OPEN) {
      if (!lastOf.containsKey(sessionId)) {
        lastOf.put(sessionId, 0);
      }
    } else if (kind == RecordKind.SESSION_NAME) {
      skipTo(sessionId, clientSequence);
    } else if (kind == RecordKind.SESSION_CLOSE) {
      if (lastOf.remove(sessionId) != UNKNOWN) {
        closed.add(sessionId);
      }
      seenOf.remove(sessionId);
      lastQueryOf.remove(sessionId);
    } else if (kind == RecordKind.QUERY && lastOf.containsKey(sessionId)) {
      lastQueryOf.put(sessionId, Math.max(lastQuery(sessionId), clientSequence));
    }
  }

  /**
   * A named session continues after the operations of its predecessors. They are committed, so this
   * stays true even if the record that says it is truncated. An offer of one of them is a request
   * for its cached answer.
   */
  private void skipTo(long sessionId, long lastApplied) {
    long last = lastOf.get(sessionId);
    if (last != UNKNOWN && lastApplied > last) {
      lastOf.put(sessionId, lastApplied);
      onSeen(sessionId, lastApplied);
    }
  }

  /**
   * What was taken is dropped or cut; in any order among drops, from the last to the first in a
   * cut.
   */
  void onUndone(RingSlot slot) {
    RecordKind kind = slot.kind();
    long sessionId = slot.sessionId();
    if (kind == RecordKind.OPERATION) {
      if (lastOf.get(sessionId) >= slot.clientSequence()) {
        lastOf.put(sessionId, slot.clientSequence() - 1);
      }
    } else if (kind == RecordKind.SESSION_OPEN) {
      lastOf.remove(sessionId);
    } else if (kind == RecordKind.SESSION_CLOSE) {
      lastOf.put(sessionId, slot.clientSequence());
      closed.remove(sessionId);
    }
  }
}
