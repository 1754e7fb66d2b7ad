package io.hotpair.engine.drill;

import io.hotpair.engine.harness.ChildProcess;
import io.hotpair.engine.harness.ProcessFleet;
import io.hotpair.engine.process.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Starts processes again some time after they were killed. One thread. */
final class Restarts {
  private static final long NS_PER_MS = 1_000_000;
  private static final int SIGKILL_EXIT = 137;

  private final ProcessFleet fleet;
  private final long afterMs;
  private final Map<String, Long> due = new LinkedHashMap<>();

  Restarts(ProcessFleet fleet, long afterMs) {
    this.fleet = fleet;
    this.afterMs = afterMs;
  }

  /** A process is to start again, its pause after the given time. */
  void add(String name, long fromNs) {
    due.put(name, fromNs + afterMs * NS_PER_MS);
  }

  boolean isAwaited(String name) {
    return due.containsKey(name);
  }

  boolean areNone() {
    return due.isEmpty();
  }

  /** Processes that are to start now; {@link #start} does it. */
  List<String> due() {
    long nowNs = System.nanoTime();
    return due.keySet().stream()
        .filter(name -> nowNs - due.get(name) >= 0 && !fleet.process(name).isAlive())
        .toList();
  }

  /** Returns the new process. */
  ChildProcess start(String name) {
    due.remove(name);
    return fleet.start(name);
  }

  /** A process that nobody here killed may have been killed by hand, but must not have failed. */
  static void requireKilled(ChildProcess process) {
    int exitCode = process.exitCode();
    if (exitCode != SIGKILL_EXIT && exitCode != 0) {
      throw new CommandException(
          process.name()
              + " has ended by itself with exit code "
              + exitCode
              + ": "
              + process.lastLine());
    }
  }
}
