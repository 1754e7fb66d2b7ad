package io.hotpair.journal;

import java.io.FileNotFoundException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Thrown when a journal cannot be opened, read or written. The message names the file or record,
 * and gives the remedy.
 */
public final class JournalException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isCorruption;

  /**
   * Creates an exception.
   *
   * @param message names the file or record, and gives the remedy.
   */
  public JournalException(String message) {
    this(message, null, false);
  }

  /**
   * Creates an exception with a cause.
   *
   * @param message names the file or record, and gives the remedy.
   */
  public JournalException(String message, Throwable cause) {
    this(message, cause, false);
  }

  private JournalException(String message, Throwable cause, boolean isCorruption) {
    super(message, cause);
    this.isCorruption = isCorruption;
  }

  /**
   * Returns true if stored data is corrupt. Returns false for other failures, such as a full disk
   * or a lack of file descriptors.
   */
  public boolean isCorruption() {
    return isCorruption;
  }

  /**
   * Creates the exception for data that is not as it was written.
   *
   * @param message names the file or record.
   * @param cause may be null. A cause that shows a failure to access the file is no corruption.
   * @return the exception.
   */
  public static JournalException ofCorruption(String message, Throwable cause) {
    return new JournalException(message, cause, !isAccessFailure(cause));
  }

  private static boolean isAccessFailure(Throwable cause) {
    for (Throwable each = cause; each != null; each = each.getCause()) {
      if (each instanceof OutOfMemoryError
          || each instanceof ClosedChannelException
          || each instanceof FileNotFoundException
          || (each instanceof FileSystemException && !(each instanceof NoSuchFileException))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Creates an exception for a corrupt record.
   *
   * @param how a description of the damage.
   * @param cause the underlying exception, or null.
   */
  public static JournalException ofDamage(
      long sequence, Path segment, String how, Throwable cause) {
    return ofCorruption(
        "record " + sequence + " in segment " + segment + " is damaged (" + how + ")", cause);
  }
}
