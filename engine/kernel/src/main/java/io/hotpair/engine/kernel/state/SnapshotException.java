package io.hotpair.engine.kernel.state;

import io.hotpair.journal.JournalException;

/**
 * Thrown when a snapshot cannot be written, read or used. The message names the file and the
 * remedy.
 */
public class SnapshotException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public SnapshotException(String message) {
    super(message);
  }

  public SnapshotException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Describes a failure in one line. For an unexpected exception, the line includes its type and
   * where it was thrown.
   */
  public static String describe(Throwable failure) {
    if (failure instanceof SnapshotException || failure instanceof JournalException) {
      return failure.getMessage();
    }
    StackTraceElement[] trace = failure.getStackTrace();
    return trace.length == 0 ? textOf(failure) : textOf(failure) + " at " + trace[0];
  }

  /**
   * Like {@code toString}, which can throw in a service's exception that builds its message late.
   */
  public static String textOf(Throwable error) {
    try {
      return String.valueOf(error.toString());
    } catch (Throwable e) {
      return error.getClass().getName();
    }
  }
}
