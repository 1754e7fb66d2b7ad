package io.hotpair.engine.internal.threads;

import java.util.Arrays;

/**
 * Helps {@code close()} methods avoid deadlocks with threads that run application callbacks.
 * Waiting for such a thread would deadlock if the thread is itself calling {@code close()}, or is
 * inside {@code System.exit}.
 */
public final class CallbackThreads {
  private static final ThreadLocal<Boolean> IS_MARKED = ThreadLocal.withInitial(() -> false);
  private static final long CHECK_INTERVAL_MS = 50;

  private CallbackThreads() {}

  /**
   * Runs a task, and marks the current thread as a callback thread meanwhile. A {@code close()}
   * call from a marked thread does not wait, because closing has to wait for that same thread. Use
   * this method for tasks that may call application code.
   */
  public static void runMarked(Runnable task) {
    boolean wasMarked = IS_MARKED.get();
    IS_MARKED.set(true);
    try {
      task.run();
    } finally {
      IS_MARKED.set(wasMarked);
    }
  }

  /**
   * Returns whether the calling thread is inside {@link #runMarked}, and so must not wait for a
   * close.
   */
  static boolean isCurrentMarked() {
    return IS_MARKED.get();
  }

  /**
   * Returns whether a thread is inside {@code System.exit}. Such a thread waits for the shutdown
   * hooks and never returns, so a hook must treat it as ended. The JDK has no direct way to check
   * this.
   */
  public static boolean isExiting(Thread thread) {
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(frame ->
            frame.getMethodName().equals("exit")
                && frame.getClassName().equals(Runtime.class.getName()));
  }

  /**
   * Waits until a thread has ended or is inside {@code System.exit}. Returns at once if that thread
   * is the calling thread. An interrupt does not end the wait, and the interrupt flag is restored
   * afterwards.
   */
  public static void awaitEnd(Thread thread) {
    boolean isInterrupted = false;
    while (thread != Thread.currentThread() && thread.isAlive()) {
      try {
        thread.join(CHECK_INTERVAL_MS);
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
      if (isExiting(thread)) {
        break;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Runs a task on a new non-daemon thread. If no thread can be created, the calling thread runs
   * the task.
   */
  public static void start(String name, Runnable task) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(false);
    try {
      thread.start();
    } catch (OutOfMemoryError e) {
      task.run();
    }
  }
}
