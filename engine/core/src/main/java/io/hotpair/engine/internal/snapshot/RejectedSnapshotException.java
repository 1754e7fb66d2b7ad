package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.SnapshotException;
import java.nio.file.Path;

/** Thrown when a snapshot file is intact, but the service does not restore it. */
final class RejectedSnapshotException extends SnapshotException {
  private static final long serialVersionUID = 1L;

  RejectedSnapshotException(Path snapshot, String finding, Throwable cause) {
    super("snapshot " + snapshot + " " + finding, cause);
  }
}
