package io.hotpair.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A child process that runs {@link CommandLoop}, and captures each command's output. */
final class CommandProcess implements AutoCloseable {
  private static final long PAUSE_MS = 5;

  private final Process process;
  private final BufferedReader out;

  CommandProcess(ProcessBuilder builder) throws IOException {
    process = builder.start();
    out = process.inputReader(UTF_8);
  }

  /** Runs a command. Returns its output if it failed, otherwise an empty string. */
  String failure(List<String> words, long timeoutS) throws IOException, InterruptedException {
    process.getOutputStream().write((String.join("\t", words) + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
    StringBuilder said = new StringBuilder();
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutS);
    while (process.isAlive() || out.ready()) {
      if (out.ready()) {
        String line = out.readLine();
        if (line.startsWith(CommandLoop.END)) {
          return line.equals(CommandLoop.END + 0) ? "" : line + "\n" + said;
        }
        said.append(line).append('\n');
      } else if (System.nanoTime() - deadlineNs > 0) {
        close();
        return "not done within " + timeoutS + " s:\n" + said;
      } else {
        Thread.sleep(PAUSE_MS);
      }
    }
    return "the process has ended:\n" + said;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly().onExit().join();
  }
}
