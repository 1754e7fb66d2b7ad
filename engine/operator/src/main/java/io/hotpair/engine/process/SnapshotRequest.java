package io.hotpair.engine.process;

import io.hotpair.engine.internal.snapshot.SnapshotManager;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The marker file that requests a snapshot from a node. The node deletes the file when it has
 * handled the request.
 */
public record SnapshotRequest(Path file) {
  private static final String SEE_EVENT_LOG = "see the snapshotFailed event in its event log";

  /** Returns the request file for the node that owns the given store. */
  public static SnapshotRequest of(SnapshotStore store) {
    return new SnapshotRequest(store.directory().resolve(SnapshotManager.REQUEST_NAME));
  }

  public void make() {
    try {
      Files.deleteIfExists(failureFile());
      Files.createFile(file);
    } catch (FileAlreadyExistsException e) {
      // Another request is already pending.
    } catch (IOException e) {
      throw new CommandException(file + " cannot be created: " + e);
    }
  }

  /** Returns true if no request is pending. */
  public boolean isDone() {
    return !Files.exists(file);
  }

  /**
   * Returns the reason why the snapshot failed, or an empty result if it succeeded. Call this after
   * {@link #isDone} returns true.
   */
  public Optional<String> failure() {
    if (!Files.exists(failureFile())) {
      return Optional.empty();
    }
    try {
      String reason = Files.readString(failureFile());
      return Optional.of(reason.isBlank() ? SEE_EVENT_LOG : reason);
    } catch (IOException e) {
      return Optional.of(SEE_EVENT_LOG);
    }
  }

  private Path failureFile() {
    return file.resolveSibling(SnapshotManager.FAILED_REQUEST_NAME);
  }
}
