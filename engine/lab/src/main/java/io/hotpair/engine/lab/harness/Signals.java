package io.hotpair.engine.lab.harness;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Sends child processes the signals for which Java has no API. */
public final class Signals {
  /**
   * The Linux state letters of a process that has not stopped: running, sleeping and waiting for
   * disk.
   */
  private static final String RUNNING = "RSD";

  private Signals() {}

  /**
   * Sends SIGSTOP and waits until the processes have stopped, so that the caller can time the stop
   * accurately.
   */
  public static void stop(List<ChildProcess> processes) {
    send("-STOP", processes);
    for (ChildProcess process : processes) {
      while (isRunning(process)) {
        Thread.yield();
      }
    }
  }

  /**
   * Returns true if a process has not stopped yet. SIGSTOP can take a while to act, because a
   * process that is waiting for a core stops only after it is scheduled.
   */
  private static boolean isRunning(ChildProcess process) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
      return RUNNING.indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) >= 0;
    } catch (IOException e) {
      return false; // The process has exited, or this system has no /proc.
    }
  }

  /**
   * Returns an action that sends SIGSTOP within microseconds, for a caller that takes the time just
   * before. Starting {@code kill} at that moment would take milliseconds. Run the action once.
   */
  public static Runnable prepareStop(ChildProcess process) {
    try {
      Process shell =
          new ProcessBuilder("sh", "-c", "echo; read go && kill -STOP " + process.pid()).start();
      if (shell.getInputStream().read() < 0) {
        throw new IOException("it has ended");
      }
      return () -> {
        try (OutputStream go = shell.getOutputStream()) {
          go.write('\n');
        } catch (IOException e) {
          throw new CommandException("kill cannot be run: " + e.getMessage(), e);
        }
      };
    } catch (IOException e) {
      throw new CommandException("sh cannot be run: " + e.getMessage(), e);
    }
  }

  public static void resume(List<ChildProcess> processes) {
    send("-CONT", processes);
  }

  /** Makes a Java process print a thread dump. */
  static void dumpThreads(ChildProcess process) {
    send("-QUIT", List.of(process));
  }

  /**
   * Sends a signal with a single {@code kill} command, so that all processes receive the signal at
   * almost the same time. Waits for the command, but ignores its exit code. The command fails if a
   * process has just died, which the code that started the process detects and reports.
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
