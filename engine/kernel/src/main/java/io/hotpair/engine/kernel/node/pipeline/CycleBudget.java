package io.hotpair.engine.kernel.node.pipeline;

import org.agrona.concurrent.NanoClock;

/**
 * Limits how long each stage runs in one duty cycle. The next heartbeat is then sent on time, even
 * with a full ring, long operations, cold code or a slow service. Each stage gets its own time
 * budget, regardless of how long the previous stage took.
 *
 * <p>The clock is read at growing intervals: after one work item, then after one, two, four more,
 * and so on. A nearly idle cycle never reads the clock, and a busy cycle rarely does. Not
 * thread-safe.
 */
public final class CycleBudget {
  private static final int WORK_SHARES = 2;
  private static final int BACKLOG_SHARES = 20;
  private static final long MAX_STAGE_NS = 2_000_000;

  /**
   * The maximum number of work items between two clock reads. The limit is low because any item may
   * be slow.
   */
  private static final int MAX_CHECK_INTERVAL = 16;

  private final NanoClock clock;
  private final long shareNs;
  private long stageNs;
  private long endNs;

  /** The current number of work items between two clock reads, or 0 before the first read. */
  private int checkInterval;

  private int left;

  public CycleBudget(NanoClock clock, long shareNs) {
    this.clock = clock;
    this.shareNs = shareNs;
  }

  /** Starts the time budget of an ordinary stage. */
  public void begin() {
    begin(1);
  }

  /**
   * Starts the time budget of a stage that replays, journals or applies records. Such a stage gets
   * more time than an ordinary stage.
   *
   * @param isAnswering whether the node is answering clients. If not, the budget is much larger,
   *     because the node has a backlog and may get little CPU time on a shared core.
   */
  public void beginWork(boolean isAnswering) {
    begin(isAnswering ? WORK_SHARES : BACKLOG_SHARES);
  }

  /** Like {@link #beginWork}, but with at least the given time, up to the limit of any stage. */
  public void beginWork(boolean isAnswering, long minNs) {
    beginWork(isAnswering);
    stageNs = Math.max(stageNs, Math.min(minNs, MAX_STAGE_NS));
  }

  private void begin(int shares) {
    stageNs = Math.min(shares * shareNs, MAX_STAGE_NS);
    checkInterval = 0;
    left = 1;
  }

  /**
   * Returns whether the next work item must wait for the next duty cycle. Call this between work
   * items.
   */
  public boolean isOver() {
    left--;
    return left == 0 && isTimeOver(clock.nanoTime());
  }

  private boolean isTimeOver(long nowNs) {
    if (checkInterval == 0) {
      endNs = nowNs + stageNs;
      checkInterval = 1;
      left = 1;
      return false;
    }
    checkInterval = Math.min(2 * checkInterval, MAX_CHECK_INTERVAL);
    left = checkInterval;
    return nowNs - endNs >= 0;
  }

  public NanoClock clock() {
    return clock;
  }
}
