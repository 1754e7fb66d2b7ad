package io.hotpair.engine.kernel.state;

/**
 * Thrown when a snapshot is corrupt, or when the snapshot that the journal depends on is missing.
 */
public final class CorruptSnapshotException extends SnapshotException {
  private static final long serialVersionUID = 1L;

  public CorruptSnapshotException(String message, Throwable cause) {
    super(message, cause);
  }
}
