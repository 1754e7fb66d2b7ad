package io.hotpair.engine.kernel.node.ring;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.state.ClosedSessions;
import io.hotpair.journal.sbe.RecordKind;
import java.util.function.LongConsumer;
import org.agrona.collections.Long2LongHashMap;

/**
 * Tracks each session's last client sequence, counting the operations that are journaled or about
 * to be journaled. The primary checks incoming operations against this number, so that each
 * operation is sequenced once and in the client's order. The number is rolled back when a record is
 * dropped or truncated. Used on the sequencing thread.
 */
public final class ClientSequences {
  /** The client sequence that is returned for a session that does not exist. */
  public static final long UNKNOWN = -1;

  private final Long2LongHashMap lastOf = new Long2LongHashMap(UNKNOWN);
  private final Long2LongHashMap seenOf = new Long2LongHashMap(UNKNOWN);
  private final Long2LongHashMap lastQueryOf = new Long2LongHashMap(UNKNOWN);
  private final ClosedSessions closed;

  public ClientSequences() {
    this(Capacities.PRODUCTION.get(Capacity.CLOSED_SESSIONS));
  }

  ClientSequences(Limit closedSessions) {
    closed = new ClosedSessions(closedSessions);
  }

  /**
   * Returns the last client sequence of a session. The result is 0 if the session has no operations
   * yet, and {@link #UNKNOWN} if the session does not exist.
   */
  public long last(long sessionId) {
    return lastOf.get(sessionId);
  }

  /**
   * Returns the highest query number that this node has seen in a session's records, or {@link
   * #UNKNOWN}.
   */
  public long lastQuery(long sessionId) {
    return lastQueryOf.get(sessionId);
  }

  /**
   * Returns whether a session is known to be closed. A delayed message must not reopen such a
   * session.
   */
  public boolean isClosed(long sessionId) {
    return closed.contains(sessionId);
  }

  /**
   * Counts the sessions of remote clients. This scans all sessions, so keep it off the hot path.
   */
  public int remoteSessions() {
    int count = 0;
    Long2LongHashMap.KeyIterator ids = lastOf.keySet().iterator();
    while (ids.hasNext()) {
      count += SessionIds.isRemote(ids.nextValue()) ? 1 : 0;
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
  public void clear() {
    lastOf.clear();
    seenOf.clear();
    lastQueryOf.clear();
    closed.clear();
  }

  /** Restores an open session from a snapshot. */
  public void restore(long sessionId, long lastClientSequence) {
    lastOf.put(sessionId, lastClientSequence);
  }

  /** Restores a closed session from a snapshot. */
  public void restoreClosed(long sessionId) {
    closed.add(sessionId);
  }

  /** Returns the highest client sequence that has arrived from a session's client. */
  public long lastSeen(long sessionId) {
    return seenOf.get(sessionId);
  }

  /**
   * Notes that an operation has arrived from its client. Returns true if it is a retransmission of
   * an operation that this node has already received.
   */
  public boolean onSeen(long sessionId, long clientSequence) {
    if (clientSequence <= seenOf.get(sessionId)) {
      return true;
    }
    seenOf.put(sessionId, clientSequence);
    return false;
  }

  public void onTaken(RecordKind kind, long sessionId, long clientSequence) {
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
   * Advances a named session's client sequence past the operations that earlier sessions with the
   * same name have applied. Those operations are committed, so no rollback is needed if the
   * SESSION_NAME record is truncated. A client that offers one of those operations again gets the
   * cached answer.
   */
  private void skipTo(long sessionId, long lastApplied) {
    long last = lastOf.get(sessionId);
    if (last != UNKNOWN && lastApplied > last) {
      lastOf.put(sessionId, lastApplied);
      onSeen(sessionId, lastApplied);
    }
  }

  /**
   * Reverts a slot's effect on its session, after the slot was dropped or truncated. Dropped slots
   * may be passed in any order. Truncated slots must be passed from last to first.
   */
  public void onUndone(RingSlot slot) {
    RecordKind kind = slot.kind();
    long sessionId = slot.sessionId();
    if (kind == RecordKind.OPERATION) {
      onUndoneFrom(sessionId, slot.clientSequence());
    } else if (kind == RecordKind.SESSION_OPEN) {
      lastOf.remove(sessionId);
    } else if (kind == RecordKind.SESSION_CLOSE) {
      lastOf.put(sessionId, slot.clientSequence());
      closed.remove(sessionId);
    }
  }

  /** Reverts a session's operations from a client sequence on. */
  public void onUndoneFrom(long sessionId, long clientSequence) {
    assert clientSequence > 0 : "operations are numbered from 1";
    if (lastOf.get(sessionId) >= clientSequence) {
      lastOf.put(sessionId, clientSequence - 1);
    }
  }
}
