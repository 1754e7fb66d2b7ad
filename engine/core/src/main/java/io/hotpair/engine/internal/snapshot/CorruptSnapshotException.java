package io.hotpair.engine.internal.snapshot;

/** A snapshot is not as it was written, or the one that the journal continues is missing. */
public final class CorruptSnapshotException extends SnapshotException {
  private static final long serialVersionUID = 1L;

  public CorruptSnapshotException(String message, Throwable cause) {
    super(message, cause);
  }
}
