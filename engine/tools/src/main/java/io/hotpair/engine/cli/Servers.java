package io.hotpair.engine.cli;

import io.hotpair.engine.process.CommandException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Serves one thing in a process, or several: one that fails says so, and the others go on. */
final class Servers {
  private final PrintWriter err;

  Servers(PrintWriter err) {
    this.err = err;
  }

  /** Serves the only thing of a process. */
  static void serveAlone(Server server) throws Exception {
    Throwable failure = server.serve();
    if (failure != null) {
      throw new CommandException(
          server.title() + " has stopped: " + OneLineErrors.describe(failure), failure);
    }
  }

  /** Serves until the last one has ended; those that failed are named then. */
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
