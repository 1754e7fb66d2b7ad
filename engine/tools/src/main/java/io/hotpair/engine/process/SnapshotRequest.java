package io.hotpair.engine.process;

import io.hotpair.engine.internal.snapshot.SnapshotKeeper;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The file by which a node is asked for a snapshot; it deletes it when that is done. */
public record SnapshotRequest(Path file) {
  private static final String SEE_EVENT_LOG = "see the snapshotFailed event in its event log";

  /** Of the node that has these snapshots. */
  public static SnapshotRequest of(SnapshotStore store) {
    return new SnapshotRequest(store.directory().resolve(SnapshotKeeper.REQUEST_NAME));
  }

  public void make() {
    try {
      Files.deleteIfExists(failureFile());
      Files.createFile(file);
    } catch (FileAlreadyExistsException e) {
      // somebody asks for the same
    } catch (IOException e) {
      throw new CommandException(file + " cannot be created: " + e);
    }
  }

  /** Whether none waits. */
  public boolean isDone() {
    return !Files.exists(file);
  }

  /** Why the node could not take the snapshot; empty if it succeeded. Call it once it is done. */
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
    return file.resolveSibling(SnapshotKeeper.FAILED_REQUEST_NAME);
  }
}
