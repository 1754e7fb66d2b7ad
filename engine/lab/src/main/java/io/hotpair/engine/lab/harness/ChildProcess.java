package io.hotpair.engine.lab.harness;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A process started by the current process. */
public final class ChildProcess implements AutoCloseable {
  private static final long END_TIMEOUT_S = 15;

  private final String name;
  private final Process process;
  private final Path output;
  private final boolean isOutputKept;

  private ChildProcess(String name, Process process, Path output, boolean isOutputKept) {
    this.isOutputKept = isOutputKept;
    this.name = name;
    this.process = process;
    this.output = output;
  }

  /** Starts a process, and appends its standard output and standard error to the given file. */
  public static ChildProcess start(String name, List<String> command, Path output)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command);
    // A test starts many nodes on few cores. A run that needs warm nodes sets hotpair.warm.up.
    builder.environment().putIfAbsent("HOTPAIR_WARM_UP", "failover");
    builder.redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    return new ChildProcess(name, builder.start(), output, true);
  }

  /** Wraps a process on another host, whose output is copied to a temporary file. */
  public static ChildProcess of(String name, Process process, Path output) {
    return new ChildProcess(name, process, output, false);
  }

  /** Returns the process's name, such as node-0 or watchdog. */
  public String name() {
    return name;
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /**
   * Returns the exit code as a shell reports it, such as 137 for SIGKILL. The process must have
   * exited.
   */
  public int exitCode() {
    return process.exitValue();
  }

  /** Sends SIGKILL. Thread-safe. */
  public void kill() {
    process.destroyForcibly();
  }

  /** Sends SIGTERM. */
  public void terminate() {
    process.destroy();
  }

  public boolean awaitEnd(long timeoutMs) throws InterruptedException {
    return process.waitFor(timeoutMs, TimeUnit.MILLISECONDS);
  }

  /**
   * Throws if the process has exited. The exception's message includes the last line of the
   * process's output, which usually gives the cause.
   */
  public void requireAlive() {
    if (!isAlive()) {
      throw new CommandException(
              name
                  + " exited unexpectedly: "
                  + lastLine()
                  + (isOutputKept ? " (see " + output + ")" : ""))
          .withTrace(lastTrace());
    }
  }

  /**
   * Returns the last line of the process's output that is no stack frame, to report why it exited.
   */
  public String lastLine() {
    try {
      List<String> lines =
          Files.readAllLines(output).stream().filter(line -> !line.startsWith("\t")).toList();
      return lines.isEmpty() ? "(no output)" : lines.get(lines.size() - 1);
    } catch (IOException e) {
      return "(its output " + output + " cannot be read: " + e.getMessage() + ")";
    }
  }

  /** Returns the stack trace that follows {@link #lastLine}, indented, or an empty string. */
  public String lastTrace() {
    try {
      List<String> lines = Files.readAllLines(output);
      int first = lines.size();
      while (first > 0 && lines.get(first - 1).startsWith("\t")) {
        first--;
      }
      return lines.stream().skip(first).map("\n"::concat).collect(Collectors.joining());
    } catch (IOException e) {
      return ""; // lastLine reports the cause
    }
  }

  /** Sends SIGTERM, then SIGKILL if the process does not exit within 15 seconds. */
  @Override
  public void close() {
    terminate();
    try {
      if (!process.waitFor(END_TIMEOUT_S, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      kill();
      Thread.currentThread().interrupt();
    }
  }
}
