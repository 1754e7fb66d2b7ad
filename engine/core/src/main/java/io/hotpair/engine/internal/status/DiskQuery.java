package io.hotpair.engine.internal.status;

import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Runs a query that accesses the disk, without hanging if the disk is stalled. */
public final class DiskQuery {
  private static final long PATIENCE_S = 5;

  private DiskQuery() {}

  /**
   * Runs the query on a new thread. If it does not finish within a few seconds, abandons the thread
   * and returns empty.
   */
  public static <T> Optional<T> to(Supplier<T> question) {
    FutureTask<T> task = new FutureTask<>(question::get);
    Thread thread = new Thread(task, "hotpair-disk-question");
    thread.setDaemon(true);
    thread.start();
    try {
      return Optional.of(task.get(PATIENCE_S, TimeUnit.SECONDS));
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause().getMessage(), e);
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
