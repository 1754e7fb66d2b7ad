package io.hotpair.engine.harness;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Sends signals that Java cannot send, to processes that this one started. */
public final class Signals {
  /** States in which Linux shows a process that runs, waits, or waits for the disk. */
  private static final String RUNNING = "RSD";

  private Signals() {}

  /** Stops them; they have stopped when this returns, so that a time from then on is theirs. */
  public static void stop(List<ChildProcess> processes) {
    send("-STOP", processes);
    for (ChildProcess process : processes) {
      while (isRunning(process)) {
        Thread.yield();
      }
    }
  }

  /** One that waits for a core stops only once it has had it. */
  private static boolean isRunning(ChildProcess process) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
      return RUNNING.indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) >= 0;
    } catch (IOException e) {
      return false; // it has ended, or this system has no /proc
    }
  }

  public static void goOn(List<ChildProcess> processes) {
    send("-CONT", processes);
  }

  /** Asks a Java process to print what its threads are doing. */
  static void dumpThreads(ChildProcess process) {
    send("-QUIT", List.of(process));
  }

  /**
   * One call for all, so that they get it at almost the same moment; sent when this returns. That
   * one has died meanwhile, for which the command fails, is for those to say who look after it.
   */
  private static void send(String signal, List<ChildProcess> processes) {
    List<String> command = new ArrayList<>(List.of("kill", signal));
    for (ChildProcess process : processes) {
      if (process.isAlive()) {
        command.add(Long.toString(process.pid()));
      }
    }
    try {
      if (command.size() > 2) {
        new ProcessBuilder(command).inheritIO().start().onExit().join();
      }
    } catch (IOException e) {
      throw new CommandException("kill cannot be run: " + e.getMessage(), e);
    }
  }
}
