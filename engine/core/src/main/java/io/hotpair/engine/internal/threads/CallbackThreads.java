package io.hotpair.engine.internal.threads;

import java.util.Arrays;

/** Recognizes the two situations in which waiting for a thread would deadlock. */
public final class CallbackThreads {
  private static final ThreadLocal<Boolean> IS_MARKED = ThreadLocal.withInitial(() -> false);
  private static final long CHECK_INTERVAL_MS = 50;

  private CallbackThreads() {}

  /**
   * Runs a task with the current thread marked as one that {@code close()} waits for. Use this for
   * tasks that may call application code.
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
        .anyMatch(
            frame ->
                frame.getMethodName().equals("exit")
                    && frame.getClassName().equals(Runtime.class.getName()));
  }

  /**
   * Waits until a thread has ended or is exiting. Returns at once for the calling thread. An
   * interrupt does not end the wait, and is preserved.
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
