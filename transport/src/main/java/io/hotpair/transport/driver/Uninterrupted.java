package io.hotpair.transport.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;
import org.agrona.LangUtil;

/**
 * Runs a blocking call of Aeron on a thread that nobody interrupts. Aeron closes its client, and so
 * every stream of a shared driver, if a thread is interrupted while it waits for the driver.
 */
public final class Uninterrupted {
  private static final ThreadLocal<Boolean> IS_IN_HANDLER = new ThreadLocal<>();

  private static final class Worker extends Thread {
    private final List<Runnable> reports;

    Worker(Runnable task, List<Runnable> reports) {
      super(task, "hotpair-open");
      this.reports = reports;
    }
  }

  private Uninterrupted() {}

  /** Waits for the result. An interrupt of the caller stays pending. */
  public static <T> T call(Supplier<T> task) {
    if (IS_IN_HANDLER.get() != null) {
      return task.get(); // another thread would wait for the driver, which this one is running
    }
    List<Runnable> reports = new ArrayList<>();
    try {
      return CompletableFuture.supplyAsync(task, run -> new Worker(run, reports).start()).join();
    } catch (CompletionException e) {
      LangUtil.rethrowUnchecked(e.getCause());
      throw e;
    } finally {
      reports.forEach(Runnable::run);
    }
  }

  /**
   * Passes the errors of a {@link #call} to the handler on the caller's thread. The handler may
   * need a monitor that the waiting caller holds.
   */
  static ErrorHandler onCallersThread(ErrorHandler handler) {
    return error -> report(handler, error);
  }

  private static void report(ErrorHandler handler, Throwable error) {
    if (Thread.currentThread() instanceof Worker worker) {
      worker.reports.add(() -> report(handler, error));
      return;
    }
    Boolean outer = IS_IN_HANDLER.get();
    IS_IN_HANDLER.set(true);
    try {
      handler.onError(error);
    } finally {
      IS_IN_HANDLER.set(outer);
    }
  }
}
