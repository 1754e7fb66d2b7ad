package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.SnapshotException;

/** Thrown when a snapshot was written by a newer build, in a format that this build cannot read. */
public final class NewerSnapshotException extends SnapshotException {
  private static final long serialVersionUID = 1L;

  NewerSnapshotException(String message) {
    super(message);
  }
}
