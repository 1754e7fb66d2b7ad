package io.hotpair.engine.harness;

import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A process that this one started. */
public final class ChildProcess implements AutoCloseable {
  private static final long END_TIMEOUT_S = 15;

  private final String name;
  private final Process process;
  private final Path output;

  private ChildProcess(String name, Process process, Path output) {
    this.name = name;
    this.process = process;
    this.output = output;
  }

  /** Starts one; the file takes what it prints. */
  public static ChildProcess start(String name, List<String> command, Path output)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    return new ChildProcess(name, builder.start(), output);
  }

  /** Such as node-0 or watchdog. */
  public String name() {
    return name;
  }

  public long pid() {
    return process.pid();
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  /** Exit code, as a shell shows it: 137 for SIGKILL; only once it is dead. */
  public int exitCode() {
    return process.exitValue();
  }

  /** SIGKILL. Any thread. */
  public void kill() {
    process.destroyForcibly();
  }

  /** SIGTERM. */
  void terminate() {
    process.destroy();
  }

  public boolean awaitEnd(long timeoutMs) throws InterruptedException {
    return process.waitFor(timeoutMs, TimeUnit.MILLISECONDS);
  }

  /** If it does not run, throws the last line that it printed, which says why. */
  public void requireAlive() {
    if (!isAlive()) {
      throw new CommandException(
          name + " exited unexpectedly: " + lastLine() + " (see " + output + ")");
    }
  }

  /** The last line that it printed, to tell people why it ended. */
  public String lastLine() {
    try {
      List<String> lines = Files.readAllLines(output);
      return lines.isEmpty() ? "(no output)" : lines.get(lines.size() - 1);
    } catch (IOException e) {
      return "(its output " + output + " cannot be read: " + e.getMessage() + ")";
    }
  }

  /** SIGTERM, and SIGKILL if that does not end it within some seconds. */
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
