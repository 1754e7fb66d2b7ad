package io.hotpair.engine.process;

import io.hotpair.engine.internal.snapshot.SnapshotKeeper;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The file by which a node is asked for a snapshot; it deletes it when that is done. */
public record SnapshotRequest(Path file) {
  /** Of the node that has these snapshots. */
  public static SnapshotRequest of(SnapshotStore store) {
    return new SnapshotRequest(store.directory().resolve(SnapshotKeeper.REQUEST_NAME));
  }

  public void make() {
    try {
      Files.createFile(file);
    } catch (FileAlreadyExistsException e) {
      // somebody asks for the same
    } catch (IOException e) {
      throw new CommandException(file + " cannot be made: " + e);
    }
  }

  /** Whether none waits. */
  public boolean isDone() {
    return !Files.exists(file);
  }
}
