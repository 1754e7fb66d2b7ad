package io.hotpair.engine.kernel.node.sessions;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * The latest queries that took long. A client repeats its query while it waits, so each run of a
 * slow query leaves several repeats behind it, and the node would never get past them (L6). Runs on
 * the apply thread.
 */
final class SlowQueries {
  private static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int CAPACITY = 64;

  private final NanoClock clock;
  private final long[] sessionIds = new long[CAPACITY];
  private final long[] numbers = new long[CAPACITY];
  private int count;
  private int next;
  private long startedNs;

  /** Until then, repeats that were sent before the answer may still be waiting. */
  private long untilNs;

  SlowQueries(NanoClock clock) {
    this.clock = clock;
  }

  /**
   * Returns false if the query has just been answered. The client keeps repeating it if that answer
   * was lost. Otherwise call {@link #onEnd} after the query.
   */
  boolean tryStart(long sessionId, long number) {
    startedNs = clock.nanoTime();
    if (count > 0 && startedNs - untilNs >= 0) {
      count = 0;
      next = 0;
    }
    for (int i = 0; i < count; i++) {
      if (sessionIds[i] == sessionId && numbers[i] == number) {
        return false;
      }
    }
    return true;
  }

  void onEnd(long sessionId, long number) {
    long nowNs = clock.nanoTime();
    long tookNs = nowNs - startedNs;
    if (tookNs >= SLOW_NS) {
      untilNs = count > 0 && untilNs - nowNs > tookNs ? untilNs : nowNs + tookNs;
      sessionIds[next] = sessionId;
      numbers[next] = number;
      next = (next + 1) % CAPACITY;
      count = Math.min(count + 1, CAPACITY);
    }
  }
}
