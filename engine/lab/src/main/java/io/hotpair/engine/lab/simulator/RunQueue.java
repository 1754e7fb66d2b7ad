package io.hotpair.engine.lab.simulator;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Executes runs on several threads. The results reach the submitting thread in the order of
 * submission, so the output does not depend on the number of threads.
 */
public final class RunQueue implements AutoCloseable {
  /** Enough waiting runs to keep the other threads busy during a long one. */
  private static final int RUNS_PER_THREAD = 32;

  private final int threads;
  private final ExecutorService pool;
  private final Queue<CompletableFuture<Runnable>> pending = new ArrayDeque<>();

  public RunQueue(int threads) {
    this.threads = threads;
    pool = Executors.newFixedThreadPool(threads, work -> new Thread(work, "simulator"));
  }

  /** Starts a run. With one thread, the caller executes it. */
  <T> void submit(Supplier<T> run, Consumer<T> onResult) {
    if (threads == 1) {
      onResult.accept(run.get());
      return;
    }
    while (pending.size() >= (long) threads * RUNS_PER_THREAD
        || (!pending.isEmpty() && pending.element().isDone())) {
      deliverNext();
    }
    pending.add(
        CompletableFuture.supplyAsync(run, pool)
            .thenApply(result -> () -> onResult.accept(result)));
  }

  /** Waits for all submitted runs, and delivers their results. */
  public void drain() {
    while (!pending.isEmpty()) {
      deliverNext();
    }
  }

  private void deliverNext() {
    pending.remove().join().run();
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }
}
