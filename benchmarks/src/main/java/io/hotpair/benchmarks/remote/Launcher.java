package io.hotpair.benchmarks.remote;

import io.hotpair.engine.command.OneLineErrors;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs on the user's machine. It connects to the hosts, relays the messages between their agents,
 * and writes the results.
 */
public final class Launcher {
  private static final long CLEAN_UP_MS = TimeUnit.SECONDS.toMillis(HostAgent.SILENCE_S);

  private final Job job;
  private final ReportFiles files;
  private final PrintStream out;
  private final Map<Role, SshSession> sessions = new ConcurrentHashMap<>();

  /** The first reason to stop, which is empty after a complete benchmark. */
  private final CompletableFuture<String> end = new CompletableFuture<>();

  private boolean isClosed;

  public Launcher(Job job, Path directory, PrintStream out) {
    this.job = job;
    this.out = out;
    files = new ReportFiles(directory);
  }

  /**
   * Runs the benchmark. Nothing remains on the hosts when this method returns, or this process
   * exits.
   *
   * @throws CommandException if the results are incomplete
   */
  public void run(Login login, Payload payload) {
    Runtime.getRuntime().addShutdownHook(new Thread(this::onExit, "bench-cleaner"));
    try {
      checkAll(login, payload);
      for (Role role : Role.values()) {
        install(role, payload);
      }
      sessions.get(Role.CLIENT).send(MessageLines.encode(new Message.Run(job)));
    } catch (IOException | CommandException e) {
      end.complete(OneLineErrors.describe(e));
    }
    String failure = end.join();
    close();
    if (!failure.isEmpty()) {
      throw new CommandException(failure);
    }
  }

  /** Reports the problems of all hosts at once, before anything is copied. */
  private void checkAll(Login login, Payload payload) throws IOException {
    Set<String> problems = new LinkedHashSet<>();
    for (Role role : Role.values()) {
      try {
        check(login, role, payload);
      } catch (CommandException e) {
        problems.add(e.getMessage());
      }
    }
    if (!problems.isEmpty()) {
      throw new CommandException(String.join("; ", problems));
    }
  }

  private void check(Login login, Role role, Payload payload) throws IOException {
    NamedHost host = job.host(role);
    out.println("Checking " + host.name() + " (" + job.titleOf(role) + ").");
    byte[] script =
        SessionScript.of(login, role, host.cores(), payload).getBytes(StandardCharsets.UTF_8);
    SshSession session;
    synchronized (this) {
      if (end.isDone()) {
        throw new CommandException(end.join());
      }
      session = SshSession.open(login, host.name(), script);
      sessions.put(role, session);
    }
    session.check(script);
  }

  private void install(Role role, Payload payload) {
    out.println(
        "Copying the benchmark to " + job.host(role).name() + " (" + job.titleOf(role) + ").");
    SshSession session = sessions.get(role);
    session.install(payload.filesFor(role).values());
    session.listen(this::onLine, end::complete);
  }

  private void onLine(String line) {
    if (!end.isDone()) {
      MessageLines.decode(line)
          .ifPresentOrElse(message -> onMessage(message, line), () -> out.println(line));
    }
  }

  private void onMessage(Message message, String line) {
    try {
      if (message instanceof Message.Call call) {
        sessions.get(call.role()).send(line);
      } else if (message instanceof Message.ToClient) {
        sessions.get(Role.CLIENT).send(line);
      } else if (message instanceof Message.Latencies latencies) {
        files.add(latencies);
      } else if (message instanceof Message.Results results) {
        files.write(results.result());
      } else if (message instanceof Message.Ended ended) {
        end.complete(ended.failure());
      }
    } catch (IOException | RuntimeException e) {
      end.complete(
          "cannot write the results to " + files.directory() + ": " + OneLineErrors.describe(e));
    }
  }

  private void onExit() {
    if (end.complete("interrupted")) {
      out.println("Interrupted. Waiting for the hosts to clean up.");
    }
    close();
  }

  private synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    sessions.values().forEach(SshSession::hangUp);
    long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLEAN_UP_MS);
    Set<String> silent = new TreeSet<>();
    for (SshSession session : sessions.values()) {
      if (!session.awaitCleanUp(TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime()))) {
        silent.add(session.host());
      }
    }
    if (!silent.isEmpty()) {
      out.println(
          "The cleanup is not confirmed on "
              + String.join(", ", silent)
              + ". A running host cleans up by itself within a minute.");
      out.println(
          "If a host has crashed, delete hotpair-bench-* in its home directory, or in --dir.");
    }
    out.print(files.summary());
  }
}
