package io.hotpair.engine.internal.snapshot;

/** A snapshot that cannot be written, read or used. The message names the file and what to do. */
public class SnapshotException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The message names the file, and what to do. */
  public SnapshotException(String message) {
    super(message);
  }

  public SnapshotException(String message, Throwable cause) {
    super(message, cause);
  }
}
