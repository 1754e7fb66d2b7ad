package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.process.CommandException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Helpers for rigs that inject faults on one thread while another thread generates the load. */
final class Tasks {
  private static final long TIMEOUT_S = 90;

  private Tasks() {}

  static <T> Future<T> start(String name, Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task, name).start();
    return task;
  }

  static boolean isDoneWithin(Future<?> task, long millis) {
    try {
      task.get(millis, TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return task.isDone();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted", e);
    }
  }

  /** Waits for a task, and returns its result or rethrows its failure. */
  static <T> T result(Future<T> task) {
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted", e);
    }
  }

  /** Waits for a condition. Throws after a timeout, or as soon as the load fails. */
  static void await(String what, Future<?> load, BooleanSupplier condition) {
    RunningSystem.await(
        what,
        TIMEOUT_S,
        () -> {
          if (load.isDone()) {
            result(load); // Rethrows the load's failure, if any.
          }
          return condition.getAsBoolean();
        },
        () -> {});
  }

  static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandException("interrupted", e);
    }
  }
}
