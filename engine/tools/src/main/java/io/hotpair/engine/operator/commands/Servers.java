package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.OneLineErrors;
import io.hotpair.engine.process.CommandException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs one or more servers in a process. If a server fails, the failure is reported and the other
 * servers keep running.
 */
final class Servers {
  private final PrintWriter err;

  Servers(PrintWriter err) {
    this.err = err;
  }

  /** Runs a process's only server, and throws if the server fails. */
  static void serveAlone(Server server) throws Exception {
    Throwable failure = server.serve();
    if (failure != null) {
      throw new CommandException(
          server.title() + " has stopped: " + OneLineErrors.describe(failure), failure);
    }
  }

  /**
   * Runs the servers until all have ended. Then throws an exception that lists the failed servers,
   * if any.
   */
  void serve(List<? extends Server> servers) throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(servers.size());
    try {
      List<Future<String>> ends = new ArrayList<>();
      servers.forEach(server -> ends.add(threads.submit(() -> failureOf(server))));
      List<String> failed = new ArrayList<>();
      for (Future<String> end : ends) {
        if (end.get() != null) {
          failed.add(end.get());
        }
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

  private String failureOf(Server server) {
    Throwable failure;
    try {
      failure = server.serve();
    } catch (Exception e) {
      failure = e;
    }
    if (failure == null) {
      return null;
    }
    String text = server.title() + " has stopped: " + OneLineErrors.describe(failure);
    err.println("hotpair: " + text + "; the other components keep running");
    err.flush();
    return text;
  }
}
