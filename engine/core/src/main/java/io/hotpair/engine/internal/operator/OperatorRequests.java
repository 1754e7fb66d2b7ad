package io.hotpair.engine.internal.operator;

import io.hotpair.engine.events.EventLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Passes a request from a command to a process on the same host, usually a watchdog. The command
 * writes a request file in the process's directory, and the process writes a response file.
 * Subclasses define the format of numeric requests for both sides.
 */
public class OperatorRequests {
  /** The prefix of a request to end a host's drain. */
  public static final String END = "end ";

  static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

  private final Path request;
  private final Path answer;

  /** Carries out a request, possibly on another thread, and describes the outcome. */
  interface Work {
    String carryOut(long[] numbers) throws ExecutionException, InterruptedException;
  }

  interface Outcome {
    String await() throws ExecutionException, InterruptedException;
  }

  /** Creates a channel that uses the two named files in the directory. */
  OperatorRequests(Path directory, String requestName, String answerName) {
    request = directory.resolve(requestName);
    answer = directory.resolve(answerName);
  }

  /** Returns the channel for drain requests, in the directory of a system's watchdog. */
  public static OperatorRequests ofDrains(Path directory) {
    return new OperatorRequests(directory, "DRAIN", "DRAINED");
  }

  /**
   * Sends a request and waits for the response.
   *
   * @param done a word for the successful outcome, such as "moved", for use in error messages
   * @throws NotDoneException if the request was not carried out; the message gives the reason
   */
  public String ask(String done, String text, int seconds) {
    long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    try {
      Files.deleteIfExists(answer);
      write(request, text);
      while (!Files.exists(answer)) {
        if (System.nanoTime() - deadlineNs >= 0) {
          if (!Files.deleteIfExists(request)) {
            throw new NotDoneException(
                "the outcome is unknown: the process has taken the request, but has not answered within "
                    + seconds
                    + " s. Check 'hotpair status'");
          }
          throw new NotDoneException(
              "not "
                  + done
                  + ": no response within "
                  + seconds
                  + " s. Check that the process that uses this directory is running");
        }
        LockSupport.parkNanos(POLL_INTERVAL_NS);
      }
      String response = Files.readString(answer, StandardCharsets.UTF_8);
      Files.delete(answer);
      if (response.startsWith("not")) {
        throw new NotDoneException(response);
      }
      return response;
    } catch (IOException e) {
      throw new NotDoneException(request.getParent() + " is not writable: " + e, e);
    }
  }

  /**
   * Deletes the pending request, if there is one. A starting process also calls this method,
   * because a request is valid only for the process that was running when the request was made.
   */
  public void withdraw() throws IOException {
    Files.deleteIfExists(request);
  }

  /** Serves the pending request, if there is one. */
  public void serve(UnaryOperator<String> work, EventLog log) {
    if (!request.toFile().exists()) {
      return; // an exception for each missing file would be most of an idle thread's work
    }
    try {
      String text = Files.readString(request, StandardCharsets.UTF_8);
      Files.delete(request);
      write(answer, work.apply(text));
    } catch (NoSuchFileException e) {
      // The operator has just withdrawn the request.
    } catch (IOException e) {
      log.event("requestNotRead", "file", request, "why", e.toString());
    }
  }

  /**
   * Serves the pending request, if there is one. The request must consist of numbers.
   *
   * @param done a word for the successful outcome, such as "moved". A failure response then starts
   *     with "not moved".
   */
  void serveNumbers(String done, Work work, EventLog log) {
    serve(
        text ->
            describe(
                done,
                text,
                () ->
                    work.carryOut(
                        Stream.of(text.split(" ", -1)).mapToLong(Long::parseLong).toArray())),
        log);
  }

  /** Returns the response to a request: its outcome, or why it was not carried out. */
  static String describe(String done, String text, Outcome outcome) {
    try {
      return outcome.await();
    } catch (ExecutionException e) {
      return "not " + done + ": " + e.getCause().getMessage();
    } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException e) {
      return "not " + done + ": the request cannot be read: " + text;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "not " + done + ": the watchdog is shutting down";
    }
  }

  private static void write(Path path, String text) throws IOException {
    Path draft = path.resolveSibling(path.getFileName() + ".tmp");
    // The command and the watchdog may run as different users, such as root with umask 077.
    Files.deleteIfExists(draft);
    Files.writeString(draft, text, StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW);
    draft.toFile().setReadable(true, false); // best effort: some file systems have no modes
    Files.move(draft, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
