package io.hotpair.benchmarks.remote;

import io.hotpair.engine.process.CommandException;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** One ssh process, and the agent at its other end. Thread-safe. */
final class SshSession {
  /** The exit code of ssh for its own errors, rather than those of the remote command. */
  private static final int SSH_FAILED = 255;

  /** The highest exit code with which the script reports a complete cleanup. */
  private static final int AGENT_FAILED = 1;

  private static final long HEARTBEAT_MS = 1_000;
  private static final long LAST_ERROR_MS = 1_000;

  private final String host;
  private final Process ssh;
  private final BufferedReader in;
  private final Thread errorReader;
  private volatile String lastError = "";
  private volatile boolean isConnected;
  private volatile long heardNs;

  private SshSession(String host, Process ssh) {
    this.host = host;
    this.ssh = ssh;
    in = ssh.inputReader(StandardCharsets.UTF_8);
    errorReader = daemon(this::readErrors);
  }

  /** Starts ssh. The host does nothing until {@link #check} sends the script. */
  static SshSession open(Login login, String host, byte[] script) throws IOException {
    return new SshSession(host, new ProcessBuilder(login.command(host, script.length)).start());
  }

  /** Starts the script, and waits until it has checked the host. */
  void check(byte[] script) {
    try {
      ssh.getOutputStream().write(script);
      ssh.getOutputStream().flush();
      await(SessionScript.REQUEST);
      isConnected = true;
    } catch (IOException e) {
      throw new CommandException(whyEnded(e.getMessage()), e);
    }
  }

  /** Sends the files to a checked host, and waits for the agent. */
  void install(Collection<Path> files) {
    try {
      OutputStream out = ssh.getOutputStream();
      out.write('\n'); // ends the script's wait
      out.flush();
      for (Path file : files) {
        await(SessionScript.REQUEST);
        Files.copy(file, out);
        out.flush();
      }
      await(MessageLines.encode(new Message.Ready()));
    } catch (IOException e) {
      throw new CommandException(whyEnded(e.getMessage()), e);
    }
  }

  /** Skips whatever the user's login scripts print. */
  private void await(String expected) throws IOException {
    for (String line = in.readLine(); !expected.equals(line); line = in.readLine()) {
      if (line == null) {
        throw new EOFException("the session has ended");
      }
    }
  }

  /** Passes on each line, and finally the reason why the session has ended. */
  void listen(Consumer<String> onLine, Consumer<String> onEnd) {
    heardNs = System.nanoTime();
    daemon(() -> exchangeHeartbeats(onEnd));
    daemon(() -> {
      try {
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          heardNs = System.nanoTime();
          onLine.accept(line);
        }
        onEnd.accept(whyEnded("the session has ended"));
      } catch (IOException | JacksonException e) {
        onEnd.accept(whyEnded(e.getMessage())); // the last line may be incomplete
      }
    });
  }

  /** Drops the line if the session has ended, which {@link #listen} reports. */
  synchronized void send(String line) {
    try {
      ssh.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
      ssh.getOutputStream().flush();
    } catch (IOException e) {
      // The session has ended.
    }
  }

  private void exchangeHeartbeats(Consumer<String> onSilence) {
    while (!endsWithin(HEARTBEAT_MS)) {
      send(MessageLines.encode(new Message.Heartbeat()));
      if (System.nanoTime() - heardNs > TimeUnit.SECONDS.toNanos(2 * HostAgent.SILENCE_S)) {
        onSilence.accept(host + " has stalled, although ssh is still connected. Check that host");
      }
    }
  }

  private void readErrors() {
    try (Stream<String> lines = ssh.errorReader(StandardCharsets.UTF_8).lines()) {
      lines.filter(line -> !line.isBlank()).forEach(line -> lastError = line.strip());
    } catch (UncheckedIOException e) {
      // The session has ended.
    }
  }

  private String whyEnded(@Nullable String symptom) {
    boolean hasSshFailed =
        endsWithin(TimeUnit.SECONDS.toMillis(HostAgent.SILENCE_S)) && ssh.exitValue() == SSH_FAILED;
    try {
      errorReader.join(LAST_ERROR_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    String cause = lastError.isEmpty() ? symptom : lastError;
    if (!hasSshFailed) {
      return host + ": " + cause;
    }
    return isConnected
        ? "the connection to "
            + host
            + " was lost ("
            + cause
            + "). Check the network, and run the command again"
        : "ssh cannot connect to "
            + host
            + " ("
            + cause
            + "). Check that you can log in to it with ssh";
  }

  /** Ends the host's input, so that the host cleans up. Does not wait. */
  void hangUp() {
    if (isConnected) {
      // A stalled connection blocks the stream.
      daemon(() -> CloseHelper.quietClose(ssh.getOutputStream()));
    } else {
      ssh.destroy(); // it may be asking for a password
    }
  }

  /** Waits for the end, and returns false if it is unknown whether the host has cleaned up. */
  boolean awaitCleanUp(long timeoutMs) {
    boolean isClean = endsWithin(timeoutMs) && ssh.exitValue() <= AGENT_FAILED;
    ssh.destroyForcibly();
    return isClean || !isConnected;
  }

  private boolean endsWithin(long millis) {
    try {
      return ssh.waitFor(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return !ssh.isAlive();
    }
  }

  String host() {
    return host;
  }

  private Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "ssh " + host);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
