package io.hotpair.journal;

import java.io.FileNotFoundException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A journal that cannot be opened, read or written. The message names the thing and what to do. */
public final class JournalException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isCorruption;

  /**
   * Creates it.
   *
   * @param message names the file or record, and what to do.
   */
  public JournalException(String message) {
    this(message, null, false);
  }

  /**
   * Creates it with a cause.
   *
   * @param message names the file or record, and what to do.
   * @param cause beneath.
   */
  public JournalException(String message, Throwable cause) {
    this(message, cause, false);
  }

  private JournalException(String message, Throwable cause, boolean isCorruption) {
    super(message, cause);
    this.isCorruption = isCorruption;
  }

  /**
   * Returns whether stored data is not as it was written.
   *
   * @return false for other failures, such as a full disk or a lack of file descriptors.
   */
  public boolean isCorruption() {
    return isCorruption;
  }

  /** For a file that is not as it was written, unless the cause shows that it was not read. */
  static JournalException ofCorruption(String message, Throwable cause) {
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
   * For a record that is not as it was written.
   *
   * @param how it is damaged.
   * @param cause beneath, or null.
   */
  static JournalException ofDamage(long sequence, Path segment, String how, Throwable cause) {
    return ofCorruption(
        "record " + sequence + " in segment " + segment + " is damaged (" + how + ")", cause);
  }
}
