package io.hotpair.engine.kernel.state;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The sessions or subscribers that have something to send. The others cost a duty cycle nothing
 * (G3). Senders may share a stream, so one that has sent but not finished goes behind those that
 * found no room. Used on the apply thread.
 */
public final class SendQueue {
  /** A sender that is in the queue at most once. */
  public abstract static class Sender {
    private boolean isQueued;

    /** Sends until there is back pressure, and returns the amount of work done. */
    protected abstract int takeTurn();

    /** Returns whether something is left for another turn. */
    protected abstract boolean hasUnsent();
  }

  private final Queue<Sender> waiting = new ArrayDeque<>();
  private final Queue<Sender> served = new ArrayDeque<>();

  public void add(Sender sender) {
    if (!sender.isQueued) {
      sender.isQueued = true;
      waiting.add(sender);
    }
  }

  /** Gives each sender one turn, unless the work reaches the limit first. Returns that work. */
  public int poll(int limit) {
    int work = 0;
    for (int left = waiting.size(); left > 0 && work < limit; left--) {
      Sender sender = waiting.remove();
      int count = sender.takeTurn();
      work += count;
      sender.isQueued = sender.hasUnsent();
      if (sender.isQueued) {
        (count > 0 ? served : waiting).add(sender);
      }
    }
    for (Sender sender = served.poll(); sender != null; sender = served.poll()) {
      waiting.add(sender);
    }
    return work;
  }
}
