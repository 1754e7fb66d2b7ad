package io.hotpair.engine.internal.client;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Limits how often a client polls the network. Normally every poll runs at once. While many
 * operations are unanswered, polls are spaced by a short interval.
 *
 * <p>Operations that are offered between two polls then share datagrams, and so do the nodes'
 * records and answers. The cost per operation falls as the backlog grows. The backlog after a stall
 * can therefore drain, even at a load where one datagram per operation would use all the capacity.
 * The interval is negligible compared with the wait in such a backlog.
 */
public final class PollPace {
  /**
   * The number of unanswered operations at which the client starts to limit its poll rate. At
   * 100,000 operations per second, a client stays below this number as long as answers take less
   * than 2.5 ms.
   */
  static final long MANY = 256;

  static final long INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(100);

  private final NanoClock clock;
  private long lastNs;

  public PollPace(NanoClock clock) {
    this.clock = clock;
    lastNs = clock.nanoTime() - INTERVAL_NS;
  }

  public static boolean isBacklog(long unanswered) {
    return unanswered >= MANY;
  }

  /** Returns whether to poll now. If so, and there is a backlog, the interval starts again. */
  public boolean isDue(long unanswered) {
    if (!isBacklog(unanswered)) {
      return true;
    }
    long nowNs = clock.nanoTime();
    if (nowNs - lastNs < INTERVAL_NS) {
      return false;
    }
    lastNs = nowNs;
    return true;
  }
}
