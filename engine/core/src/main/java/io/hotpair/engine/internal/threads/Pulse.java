package io.hotpair.engine.internal.threads;

/**
 * Lets a monitoring thread see whether a working thread makes progress. The worker writes only once
 * for each {@link #probe}, so a beat usually costs one read of a cached flag.
 */
public final class Pulse {
  private volatile Thread worker;
  private volatile boolean isAwaited = true;

  /** Records that the calling thread has made progress, and will do so again soon. */
  public void beat() {
    if (isAwaited) {
      worker = Thread.currentThread();
      isAwaited = false;
    }
  }

  /** Runs one step of a thread that may be idle for any time afterwards. */
  public void during(Runnable step) {
    beat();
    try {
      step.run();
    } finally {
      worker = null;
      isAwaited = true;
    }
  }

  /**
   * Returns the worker if it has made no progress since the previous probe. Returns null if it has,
   * or if no work is in progress.
   */
  public Thread probe() {
    if (isAwaited) {
      return worker;
    }
    isAwaited = true;
    return null;
  }
}
