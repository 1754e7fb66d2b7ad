package io.hotpair.gateway.access;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Threads for work that must not delay the gateway's own thread. */
public final class BackgroundThreads {
  private static final long FINISH_TIMEOUT_S = 10;

  private BackgroundThreads() {}

  /** Creates an executor with one daemon thread, which starts with the first task. */
  public static ExecutorService create(String name) {
    return Executors.newSingleThreadExecutor(task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    });
  }

  /** Waits a bounded time for the submitted tasks, and ends the thread. */
  public static void finish(ExecutorService thread) {
    thread.shutdown();
    try {
      thread.awaitTermination(FINISH_TIMEOUT_S, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
