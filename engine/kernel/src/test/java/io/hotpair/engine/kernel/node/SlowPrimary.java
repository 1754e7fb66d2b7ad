package io.hotpair.engine.kernel.node;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/**
 * Simulates a primary that serves catch-up in order over a lossless stream, like {@code
 * CatchUpServer}. It receives requests late and sends each record slowly.
 */
public final class SlowPrimary {
  private final List<String> requests;
  private final long delayNs;
  private final long recordNs;
  private final long last;
  private final Queue<Long> dueNs = new ArrayDeque<>();
  private final Queue<Long> from = new ArrayDeque<>();
  private int heard;
  private long next = 1;
  private long end;
  private long freeAtNs;
  private long sent;

  public SlowPrimary(List<String> requests, long delayNs, long recordNs, long last) {
    this.requests = requests;
    this.delayNs = delayNs;
    this.recordNs = recordNs;
    this.last = last;
  }

  /** Returns the sequence of the record that arrives at the given time, or 0 if none does. */
  public long arriving(long nowNs) {
    for (; heard < requests.size(); heard++) {
      dueNs.add(nowNs + delayNs);
      from.add(Long.parseLong(requests.get(heard).replace("catchUp? ", "")));
    }
    if (next > end && !dueNs.isEmpty() && nowNs >= dueNs.peek()) {
      dueNs.remove();
      next = from.remove();
      end = Math.min(last, next + RecordedOutput.WINDOW - 1);
    }
    if (next > end || nowNs < freeAtNs) {
      return 0;
    }
    freeAtNs = nowNs + recordNs;
    sent++;
    return next++;
  }

  public long sent() {
    return sent;
  }
}
