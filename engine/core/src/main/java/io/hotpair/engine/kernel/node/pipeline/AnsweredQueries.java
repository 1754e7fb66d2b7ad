package io.hotpair.engine.kernel.node.pipeline;

import org.agrona.collections.Hashing;

/**
 * Recognizes the copies of a query that were already waiting when it was answered. A client resends
 * at a fixed interval, so running every copy of a slow query would grow the backlog without limit.
 * A later copy runs, because the answer may be lost. Used on the apply thread.
 *
 * <p>With one duty thread, copies also wait in the network while the query runs. The node gets as
 * long as that run took to read them, not counting the time of other queries. Such a copy runs
 * after all if its turn comes more than five seconds after the answer.
 */
final class AnsweredQueries {
  /** A power of two. A query that finds no room runs for each of its copies. */
  private static final int CAPACITY = 1024;

  private static final int PROBES = 8;
  private static final long MAX_READING_NS = 100_000_000;

  /** Other queries can take all the time, so this limits the wait after a lost answer. */
  private static final long MAX_AGE_NS = 5_000_000_000L;

  private final long[] sessionIds = new long[CAPACITY];
  private final long[] numbers = new long[CAPACITY];
  private final long[] ringEnds = new long[CAPACITY];
  private final long[] answeredNs = new long[CAPACITY];

  /** Deadlines in monotonic time minus {@link #queryTimeNs}. */
  private final long[] readByNs = new long[CAPACITY];

  private long queryTimeNs;

  /** Notes that the query at a position ran, and that the ring then ended at {@code ringEnd}. */
  void add(long sessionId, long number, long position, long ringEnd, long startNs, long nowNs) {
    queryTimeNs += nowNs - startNs;
    for (int probe = 0; probe < PROBES; probe++) {
      int index = indexOf(sessionId, number, probe);
      if (!isLive(index, position, nowNs)) {
        sessionIds[index] = sessionId;
        numbers[index] = number;
        ringEnds[index] = ringEnd;
        answeredNs[index] = nowNs;
        readByNs[index] = nowNs - queryTimeNs + Math.min(nowNs - startNs, MAX_READING_NS);
        return;
      }
    }
  }

  /** Returns whether the query at this position was answered while it waited. */
  boolean covers(long sessionId, long number, long position, long nowNs) {
    for (int probe = 0; probe < PROBES; probe++) {
      int index = indexOf(sessionId, number, probe);
      if (sessionIds[index] == sessionId
          && numbers[index] == number
          && isLive(index, position, nowNs)) {
        return true;
      }
    }
    return false;
  }

  private boolean isLive(int index, long position, long nowNs) {
    boolean isReading =
        nowNs - queryTimeNs - readByNs[index] < 0 && nowNs - answeredNs[index] < MAX_AGE_NS;
    return numbers[index] != 0 && (position <= ringEnds[index] || isReading);
  }

  private static int indexOf(long sessionId, long number, int probe) {
    return (Hashing.hash(Hashing.hash(sessionId) + number) + probe) & (CAPACITY - 1);
  }
}
