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
 * How a command asks a watchdog on the same host for something: by a file in its directory, which
 * it answers with another one. What a request of numbers looks like, a subclass says for both
 * sides.
 */
public class OperatorRequests {
  /** Before a host that is to be drained no more. */
  public static final String END = "end ";

  private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(5);

  private final Path request;
  private final Path answer;

  /** Does what was asked, maybe on another thread, and says what came of it. */
  interface Work {
    String carryOut(long[] numbers) throws ExecutionException, InterruptedException;
  }

  /** With the names of the two files. */
  OperatorRequests(Path directory, String requestName, String answerName) {
    request = directory.resolve(requestName);
    answer = directory.resolve(answerName);
  }

  /** Those of hosts that are to carry no primary, in the directory of a whole system's watchdog. */
  public static OperatorRequests ofDrains(Path directory) {
    return new OperatorRequests(directory, "DRAIN", "DRAINED");
  }

  /**
   * Asks, and waits for the answer. {@code done} is what was done if all is well, as in "moved".
   *
   * @throws NotDoneException if it was not done; it says why.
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
        LockSupport.parkNanos(LOOK_NS);
      }
      String said = Files.readString(answer, StandardCharsets.UTF_8);
      Files.delete(answer);
      if (said.startsWith("not")) {
        throw new NotDoneException(said);
      }
      return said;
    } catch (IOException e) {
      throw new NotDoneException(request.getParent() + " is not writable: " + e, e);
    }
  }

  /**
   * Takes a request back, or forgets one that nobody has served: it counts for the watchdog that
   * ran when it was made.
   */
  public void takeBack() throws IOException {
    Files.deleteIfExists(request);
  }

  /** Carries out what was asked, if anything was. */
  public void serve(UnaryOperator<String> work, EventLog log) {
    try {
      String text = Files.readString(request, StandardCharsets.UTF_8);
      Files.delete(request);
      write(answer, work.apply(text));
    } catch (NoSuchFileException e) {
      // nobody asks
    } catch (IOException e) {
      log.event("requestNotRead", "file", request, "why", e.toString());
    }
  }

  /** The same for a request of numbers; what is not done is said as "not {@code done}". */
  void serveNumbers(String done, Work work, EventLog log) {
    serve(text -> carryOut(done, work, text), log);
  }

  private static String carryOut(String done, Work work, String text) {
    try {
      return work.carryOut(Stream.of(text.split(" ", -1)).mapToLong(Long::parseLong).toArray());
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
    Path whole = path.resolveSibling(path.getFileName() + ".tmp");
    // The command and the watchdog may run as different users, such as root with umask 077.
    Files.deleteIfExists(whole);
    Files.writeString(whole, text, StandardCharsets.UTF_8, StandardOpenOption.CREATE_NEW);
    whole.toFile().setReadable(true, false); // best effort: some file systems have no modes
    Files.move(whole, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
