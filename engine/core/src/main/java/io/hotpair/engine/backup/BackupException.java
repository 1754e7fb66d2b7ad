package io.hotpair.engine.backup;

import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a backup or a restore failed. The message gives the cause, the impact and the
 * remedy.
 */
public final class BackupException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isRetriable;

  private BackupException(String message, @Nullable Throwable cause, boolean isRetriable) {
    super(message, cause);
    this.isRetriable = isRetriable;
  }

  /** Creates the exception for a request that cannot succeed unless it is changed. */
  static BackupException refusal(String format, Object... values) {
    return new BackupException(String.format(Locale.ROOT, format, values), null, false);
  }

  static BackupException permanent(String message, Throwable cause) {
    return new BackupException(message, cause, false);
  }

  static BackupException retriable(String message, @Nullable Throwable cause) {
    return new BackupException(message, cause, true);
  }

  /**
   * Returns a sentence that describes an exception. If the exception's message is missing or is
   * only a file name, the sentence includes the exception's type.
   */
  static String describe(Exception cause) {
    Throwable inner = cause instanceof UncheckedIOException ? cause.getCause() : cause;
    boolean isOnlyPath = inner instanceof FileSystemException file && file.getReason() == null;
    String text = isOnlyPath || inner.getMessage() == null ? inner.toString() : inner.getMessage();
    return text.endsWith(".") ? text : text + ".";
  }

  /**
   * Returns whether the same request may succeed later, for example once the node is running again
   * or the disk has space. If the result is false, the request itself has to change.
   */
  public boolean isRetriable() {
    return isRetriable;
  }
}
