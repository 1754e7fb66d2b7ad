package io.hotpair.engine.internal.threads;

import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * Lets background threads block while nothing gives them work. For a second after {@link #onWork},
 * they poll at their own intervals, so a busy caller never pays for waking them. Thread-safe.
 */
public final class Activity {
  /** The longest block. It bounds the delay of timed work, and of requests that arrive as files. */
  private static final long MAX_BLOCK_NS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final long LINGER_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long ENDING_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final long lingerNs;
  private final long maxBlockNs;
  private final CopyOnWriteArrayList<Thread> threads = new CopyOnWriteArrayList<>();
  private volatile long workNs = System.nanoTime();
  private volatile boolean isAnyBlocked;
  private volatile boolean isEnding;

  public Activity() {
    this(LINGER_NS, MAX_BLOCK_NS);
  }

  Activity(long lingerNs, long maxBlockNs) {
    this.lingerNs = lingerNs;
    this.maxBlockNs = maxBlockNs;
  }

  /** Notes that the threads may have work, and wakes them if they are blocked. */
  public void onWork() {
    workNs = System.nanoTime();
    if (isAnyBlocked) {
      isAnyBlocked = false;
      wakeAll();
    }
  }

  /** Ends all sleeps, and keeps later ones short, so that the threads can be closed promptly. */
  public void end() {
    isEnding = true;
    wakeAll();
  }

  /** A lambda would be linked at its first use, which may be during a failover. */
  private void wakeAll() {
    for (int i = 0; i < threads.size(); i++) {
      LockSupport.unpark(threads.get(i));
    }
  }

  /**
   * Sleeps for one interval, or blocks if there has been no recent work. A thread that {@link
   * #onWork} wakes also sleeps for one interval, because the caller may need the core more
   * urgently.
   */
  public void sleep(long intervalNs) {
    // This allocates only in a thread's first call, before the heap can be full.
    threads.addIfAbsent(Thread.currentThread());
    long seenNs = workNs;
    if (!isEnding && System.nanoTime() - seenNs >= lingerNs) {
      isAnyBlocked = true;
      // Either this read sees the new work, or onWork sees the flag.
      if (workNs == seenNs) {
        LockSupport.parkNanos(this, maxBlockNs);
      }
      if (workNs == seenNs) {
        return;
      }
    }
    LockSupport.parkNanos(this, isEnding ? ENDING_NS : intervalNs);
  }

  /** Returns an idle strategy that calls {@link #sleep}. */
  public IdleStrategy idleStrategy(long intervalNs) {
    return new Sleep(this, intervalNs);
  }

  private record Sleep(Activity activity, long intervalNs) implements IdleStrategy {
    @Override
    public void idle(int workCount) {
      if (workCount <= 0) {
        idle();
      }
    }

    @Override
    public void idle() {
      activity.sleep(intervalNs);
    }

    @Override
    public void reset() {
      // The sleep does not depend on earlier ones.
    }
  }
}
