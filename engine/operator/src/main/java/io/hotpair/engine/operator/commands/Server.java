package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.OneLineErrors;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.server.Lifetime;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * A node or a watchdog that runs inside a process until it is stopped.
 *
 * @param title the name to use in messages
 * @param lifetime receives the server's failures
 * @param task runs the server until it ends. Returns the cause of its failure, or null after a
 *     requested shutdown.
 */
record Server(String title, Lifetime lifetime, Callable<Throwable> task) {
  /** Runs a process's only server, and throws if the server fails. */
  void serveAlone() throws Exception {
    Throwable failure = lifetime.guard(task);
    if (failure != null) {
      throw new CommandException(describe(failure), failure);
    }
  }

  /**
   * Runs the servers until all have ended. If a server fails, the failure is reported and the other
   * servers keep running. Finally throws an exception that lists the failed servers, if any.
   */
  static void serveAll(List<Server> servers, PrintWriter err) throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(servers.size());
    try {
      List<Callable<Optional<String>>> tasks = new ArrayList<>();
      servers.forEach(each -> tasks.add(() -> each.serveBesideOthers(err)));
      List<String> failed = new ArrayList<>();
      // Waits for all servers first, so that a report that throws does not stop the others.
      for (Future<Optional<String>> end : threads.invokeAll(tasks)) {
        end.get().ifPresent(failed::add);
      }
      if (!failed.isEmpty()) {
        throw new CommandException(String.join("; ", failed));
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }

  private Optional<String> serveBesideOthers(PrintWriter err) throws Exception {
    try {
      return lifetime.guard(() -> serveAndReport(err));
    } catch (RuntimeException | Error e) {
      return report(e, err); // the first report has failed, or the guard could not start
    }
  }

  private Optional<String> serveAndReport(PrintWriter err) {
    Throwable failure;
    try {
      failure = task.call();
    } catch (Exception | Error e) {
      lifetime.fail(e); // the report, too, may run out of memory
      failure = e;
    }
    return failure == null ? Optional.empty() : report(failure, err);
  }

  private Optional<String> report(Throwable failure, PrintWriter err) {
    String text = describe(failure);
    err.println(
        "hotpair: "
            + text
            + "; the other components keep running"
            + OneLineErrors.traceOf(failure));
    err.flush();
    return Optional.of(text);
  }

  private String describe(Throwable failure) {
    return title + " has stopped: " + OneLineErrors.describe(failure);
  }
}
