package io.hotpair.engine.kernel.state;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.SessionIds;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.agrona.collections.LongHashSet;

/**
 * Remembers the most recently closed sessions of remote clients. A delayed message from such a
 * client must not reopen its session, because the session's operations would be applied again. A
 * message can be delayed by a slower network path or by a failover.
 *
 * <p>The set is part of the replicated state. It holds at most {@link Capacity#CLOSED_SESSIONS}
 * sessions. Not thread-safe.
 */
public final class ClosedSessions {

  private static final long NONE = 0;
  private static final int INITIAL_LENGTH = 64;

  private final Limit capacity;
  private final int mask;
  private final LongHashSet ids = new LongHashSet();
  private long[] inOrder = new long[INITIAL_LENGTH];
  private long count;

  public ClosedSessions(Limit capacity) {
    this.capacity = capacity;
    mask = capacity.intValue() - 1;
  }

  /**
   * Remembers a closed session. In-process sessions are ignored, because they send no datagrams and
   * must be able to reopen after a failover.
   */
  public void add(long sessionId) {
    if (SessionIds.isRemote(sessionId) && ids.add(sessionId)) {
      int index = index(count);
      if (index == inOrder.length) {
        inOrder = Arrays.copyOf(inOrder, 2 * index);
      }
      if (inOrder[index] != NONE) {
        capacity.onReached();
        ids.remove(inOrder[index]);
      }
      inOrder[index] = sessionId;
      count++;
    }
  }

  /** Forgets a session whose SESSION_CLOSE record was dropped or truncated. */
  public void remove(long sessionId) {
    if (ids.remove(sessionId)) {
      long at = count - 1;
      while (inOrder[index(at)] != sessionId) {
        at--;
      }
      inOrder[index(at)] = NONE;
    }
  }

  private int index(long number) {
    return (int) number & mask;
  }

  /** Returns whether a session is known to be closed. */
  public boolean contains(long sessionId) {
    return ids.contains(sessionId);
  }

  /** Visits all ids, in the order in which the sessions were closed. */
  public void forEach(LongConsumer visitor) {
    for (long at = Math.max(0, count - capacity.value()); at < count; at++) {
      long sessionId = inOrder[index(at)];
      if (sessionId != NONE) {
        visitor.accept(sessionId);
      }
    }
  }

  public void clear() {
    ids.clear();
    Arrays.fill(inOrder, NONE);
    count = 0;
  }
}
