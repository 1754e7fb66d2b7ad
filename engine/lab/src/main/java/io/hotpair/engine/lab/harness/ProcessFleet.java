package io.hotpair.engine.lab.harness;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Starts, kills and restarts processes by name. Each process's output goes to a file that is named
 * after the process. One thread controls the fleet, but any thread may call {@link #destroyAll}.
 * Only processes started by this fleet are ever killed.
 */
public final class ProcessFleet {
  private static final long END_TIMEOUT_MS = 20_000;
  private static final long DUMP_TIMEOUT_MS = 1_000;

  private final Path directory;
  private final Commands commands;
  private final Launcher launcher;
  private final Map<String, ChildProcess> processes = new LinkedHashMap<>();
  private final List<ChildProcess> clients = new ArrayList<>();
  private boolean isOver;

  /** Supplies the command line for the first start or a restart of a process. */
  @FunctionalInterface
  public interface Commands {
    List<String> command(String name, boolean isFirst);
  }

  /** A way to start a process. */
  @FunctionalInterface
  public interface Launcher {
    ChildProcess start(String name, List<String> command, Path output) throws IOException;
  }

  /** Creates a fleet that writes its processes' output to files in the given directory. */
  public ProcessFleet(Path directory, Commands commands) {
    this(directory, commands, ChildProcess::start);
  }

  /** Creates a fleet whose processes need not run on this host. */
  public ProcessFleet(Path directory, Commands commands, Launcher launcher) {
    this.launcher = launcher;
    this.directory = directory;
    this.commands = commands;
  }

  /** Starts a process, which replaces any earlier process with the same name in this fleet. */
  public synchronized ChildProcess start(String name) {
    processes.put(name, launch(name, commands.command(name, !processes.containsKey(name))));
    return process(name);
  }

  /** Starts a client process. Clients are not included in {@link #all}. */
  public synchronized ChildProcess startClient(String name, List<String> command) {
    ChildProcess client = launch(name, command);
    clients.add(client);
    return client;
  }

  private ChildProcess launch(String name, List<String> command) {
    try {
      ChildProcess process = launcher.start(name, command, directory.resolve(name + ".out"));
      if (isOver) {
        process.kill();
      }
      return process;
    } catch (IOException e) {
      throw new CommandException(name + " cannot be started: " + e.getMessage(), e);
    }
  }

  /** Returns the most recently started process with the given name. */
  public synchronized ChildProcess process(String name) {
    return processes.get(name);
  }

  /** Returns the most recent process for each name, ordered by first start. */
  public synchronized List<ChildProcess> all() {
    return List.copyOf(processes.values());
  }

  /** Returns the ids of the running processes. Thread-safe. */
  public List<Long> pids() {
    return all().stream().filter(ChildProcess::isAlive).map(ChildProcess::pid).toList();
  }

  /**
   * Throws if any process has exited. The exception's message includes the last line of that
   * process's output.
   */
  public void requireAlive() {
    all().forEach(ChildProcess::requireAlive);
  }

  /** Sends SIGTERM to all the named processes, then waits for them to exit. */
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

  /**
   * Kills all running processes with SIGKILL. Any process that is started later is killed
   * immediately.
   */
  public synchronized void destroyAll() {
    isOver = true;
    processes.values().forEach(ChildProcess::kill);
    clients.forEach(ChildProcess::kill);
  }
}
