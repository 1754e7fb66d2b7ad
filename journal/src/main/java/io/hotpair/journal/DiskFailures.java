package io.hotpair.journal;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Whether a journal may be used, and what becomes of it once its disk has refused something: then
 * it takes no more, as nobody knows what of it is on the disk. Owner thread only.
 */
final class DiskFailures {
  private final Path directory;
  private final WriteErrors writeErrors;
  private boolean failed;
  private boolean closed;

  /** What the owner asks of the disk. */
  interface DiskWork {
    void run() throws IOException;
  }

  DiskFailures(Path directory, WriteErrors writeErrors) {
    this.directory = directory;
    this.writeErrors = writeErrors;
  }

  void requireUsable() {
    if (closed || failed || writeErrors.wereMet()) {
      throw new JournalException(
          "journal "
              + directory
              + (closed
                  ? " is closed"
                  : " failed earlier and accepts no more records. Restart the node"));
    }
  }

  /**
   * Does work that opens or forces files. Java closes a file under a thread that is interrupted.
   * Threads are interrupted to end them, and just then the journal must be forced and closed in
   * order: so the interrupt waits.
   *
   * @param what is done, for the message if it fails.
   */
  void shield(String what, DiskWork work) {
    boolean interrupted = Thread.interrupted();
    try {
      work.run();
    } catch (IOException | RuntimeException | AssertionError | InternalError e) {
      throw fail(what, e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  JournalException fail(String what, Throwable cause) {
    failed = true;
    return new JournalException(
        "journal "
            + directory
            + " cannot "
            + what
            + ": "
            + cause
            + ". Check the disk, then restart the node",
        cause);
  }

  /** A record could not be appended, and the cause says why and what to do. */
  JournalException fail(JournalException cause) {
    failed = true;
    return cause;
  }

  boolean isFailed() {
    return failed;
  }

  boolean isClosed() {
    return closed;
  }

  void close() {
    closed = true;
  }
}
