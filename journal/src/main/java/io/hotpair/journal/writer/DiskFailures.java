package io.hotpair.journal.writer;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.Shortage;
import io.hotpair.journal.segment.WriteErrors;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Tracks whether a journal is still usable. After any disk error the journal refuses further use,
 * because its state on disk is unknown. Use it only on the owner thread.
 */
final class DiskFailures {
  private final Path directory;
  private final WriteErrors writeErrors;
  private boolean failed;
  private boolean closed;

  /** An action that accesses the disk. */
  interface DiskWork {
    void run() throws IOException;
  }

  DiskFailures(Path directory, WriteErrors writeErrors) {
    this.directory = directory;
    this.writeErrors = writeErrors;
  }

  void requireUsable() {
    if (closed || failed || writeErrors.hasOccurred()) {
      throw new JournalException(
          "journal "
              + directory
              + (closed
                  ? " is closed"
                  : " failed earlier and accepts no more records. Restart the node"));
    }
  }

  /**
   * Runs work that opens or fsyncs files, and defers a pending interrupt until the work is done.
   * Java closes a file channel that an interrupted thread uses. Threads are interrupted at
   * shutdown, exactly when the journal must be fsynced and closed cleanly.
   *
   * @param what a description of the work, for the error message.
   */
  void runUninterrupted(String what, DiskWork work) {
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
            + Shortage.explain(directory, cause)
            + ". Check the disk, then restart the node",
        cause);
  }

  /**
   * Marks the journal as failed, and returns the given exception, whose message already has the
   * cause and the remedy.
   */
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
