package io.hotpair.engine.kernel.node.sessions;

import java.util.BitSet;
import java.util.function.LongPredicate;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The queries that have failed on this node. A failure can take seconds, during which the client
 * repeats its query. Those repeats are refused without running the query again (L6). Runs on the
 * apply thread.
 */
final class FailedQueries {
  private static final String EARLIER = "the query has already failed on this node";

  private final Long2ObjectHashMap<OfSession> bySession = new Long2ObjectHashMap<>();
  private final LongPredicate isOpen;

  /** A client has at most this many unanswered queries, so it never repeats an earlier one. */
  private final int window;

  private static final class OfSession {
    /** Bit n is set if the query with the number {@code newest - n} has failed. */
    private BitSet failed = new BitSet();

    private long newest;
    private String newestReason;
  }

  /** {@code isOpen} tests whether a session still exists. */
  FailedQueries(int window, LongPredicate isOpen) {
    this.window = window;
    this.isOpen = isOpen;
  }

  void add(long sessionId, long number, String reason) {
    OfSession session = bySession.get(sessionId);
    if (session == null) {
      bySession.keySet().removeIfLong(isOpen.negate());
      session = new OfSession();
      bySession.put(sessionId, session);
    }
    if (number > session.newest) {
      int shift = (int) Math.min(number - session.newest, window);
      BitSet shifted = new BitSet();
      session.failed.stream()
          .map(age -> age + shift)
          .filter(age -> age < window)
          .forEach(shifted::set);
      session.failed = shifted;
      session.newest = number;
      session.newestReason = reason;
    }
    if (Long.compareUnsigned(session.newest - number, window) < 0) {
      session.failed.set((int) (session.newest - number));
    }
  }

  /** Returns why a query is refused, or null if it may run. */
  @Nullable String reasonFor(long sessionId, long number) {
    OfSession session = bySession.get(sessionId);
    if (session == null || number > session.newest) {
      return null;
    }
    long age = session.newest - number;
    if (age == 0) {
      return session.newestReason;
    }
    return Long.compareUnsigned(age, window) >= 0 || session.failed.get((int) age) ? EARLIER : null;
  }
}
