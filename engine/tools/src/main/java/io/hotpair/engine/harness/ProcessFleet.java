package io.hotpair.engine.harness;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Processes that are started, killed and started again by their names; each prints into a file of
 * its name. One thread drives it; {@link #destroyAll} may be called by any, and touches only what
 * was started here.
 */
public final class ProcessFleet {
  private static final long END_TIMEOUT_MS = 20_000;
  private static final long DUMP_TIMEOUT_MS = 1_000;

  private final Path directory;
  private final Commands commands;
  private final Map<String, ChildProcess> processes = new LinkedHashMap<>();
  private final List<ChildProcess> clients = new ArrayList<>();
  private boolean isOver;

  /** Knows how each process is started, the first time and again. */
  @FunctionalInterface
  public interface Commands {
    List<String> command(String name, boolean isFirst);
  }

  /** The directory takes what they print. */
  public ProcessFleet(Path directory, Commands commands) {
    this.directory = directory;
    this.commands = commands;
  }

  /** Starts a process, in place of the one that had its name. */
  public synchronized ChildProcess start(String name) {
    processes.put(name, launch(name, commands.command(name, !processes.containsKey(name))));
    return process(name);
  }

  /** Starts a client, which is none of {@link #all}. */
  public synchronized ChildProcess startClient(String name, List<String> command) {
    ChildProcess client = launch(name, command);
    clients.add(client);
    return client;
  }

  private ChildProcess launch(String name, List<String> command) {
    try {
      ChildProcess process = ChildProcess.start(name, command, directory.resolve(name + ".out"));
      if (isOver) {
        process.kill();
      }
      return process;
    } catch (IOException e) {
      throw new CommandException(name + " cannot be started: " + e.getMessage(), e);
    }
  }

  /** The latest process of a name. */
  public synchronized ChildProcess process(String name) {
    return processes.get(name);
  }

  /** The latest of each name, in the order of their first starts. */
  public synchronized List<ChildProcess> all() {
    return List.copyOf(processes.values());
  }

  /** Process ids of those that run. Any thread. */
  public List<Long> pids() {
    return all().stream().filter(ChildProcess::isAlive).map(ChildProcess::pid).toList();
  }

  /** If one does not run, throws what it said last. */
  public void requireAlive() {
    all().forEach(ChildProcess::requireAlive);
  }

  /** SIGTERM to all of them at the same time, and waits. */
  public void end(String... names) throws InterruptedException {
    for (String name : names) {
      process(name).terminate();
    }
    for (String name : names) {
      awaitEnd(process(name));
    }
  }

  private static void awaitEnd(ChildProcess process) throws InterruptedException {
    if (!process.awaitEnd(END_TIMEOUT_MS)) {
      Signals.dumpThreads(process);
      process.awaitEnd(DUMP_TIMEOUT_MS);
      process.kill();
      throw new CommandException(
          process.name()
              + " did not exit within "
              + END_TIMEOUT_MS / 1000
              + " s of SIGTERM, and was killed. Its output has a thread dump");
    }
  }

  /** SIGKILL to whatever still runs, and to what is started from now on. */
  public synchronized void destroyAll() {
    isOver = true;
    processes.values().forEach(ChildProcess::kill);
    clients.forEach(ChildProcess::kill);
  }
}
