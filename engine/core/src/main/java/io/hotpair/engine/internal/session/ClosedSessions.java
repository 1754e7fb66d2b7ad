package io.hotpair.engine.internal.session;

import java.util.Arrays;
import java.util.function.LongConsumer;
import org.agrona.collections.LongHashSet;

/**
 * Sessions of remote clients that are over. What such a client sent may still arrive, on another
 * way or after a failover, and must not open the session again: its operations would be applied
 * again. Part of the replicated state, and bounded: the last ones are remembered, hours of them at
 * a rate of some a second. One thread.
 */
public final class ClosedSessions {
  /** How many are remembered. */
  public static final int CAPACITY = 1 << 15;

  private static final long NONE = 0;
  private static final int INITIAL_LENGTH = 64;

  private final LongHashSet ids = new LongHashSet();
  private long[] inOrder = new long[INITIAL_LENGTH];
  private long count;

  /**
   * A session ended. That of an in-process client is not remembered: it sends no datagrams, and
   * begins its session again after a failover.
   */
  public void add(long sessionId) {
    if (sessionId > 0 && ids.add(sessionId)) {
      int index = index(count);
      if (index == inOrder.length) {
        inOrder = Arrays.copyOf(inOrder, 2 * index);
      }
      if (inOrder[index] != NONE) {
        ids.remove(inOrder[index]);
      }
      inOrder[index] = sessionId;
      count++;
    }
  }

  /** The end of a session is taken back: its record was not sequenced, or cut. */
  public void remove(long sessionId) {
    if (ids.remove(sessionId)) {
      long at = count - 1;
      while (inOrder[index(at)] != sessionId) {
        at--;
      }
      inOrder[index(at)] = NONE;
    }
  }

  private static int index(long number) {
    return (int) number & (CAPACITY - 1);
  }

  /** Whether a session is remembered to be over. */
  public boolean contains(long sessionId) {
    return ids.contains(sessionId);
  }

  /** Visits all ids, the one that ended first before the others. */
  public void forEach(LongConsumer visitor) {
    for (long at = Math.max(0, count - CAPACITY); at < count; at++) {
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
