package io.hotpair.engine.internal.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** The file with which an operator requests a snapshot. Not thread-safe. */
final class RequestFile {
  private final Disk disk;
  private final Path path;
  private final Path failedPath;
  private final Consumer<String> onError;
  private boolean isStuck;

  RequestFile(Disk disk, Path path, Path failedPath, Consumer<String> onError) {
    this.disk = disk;
    this.path = path;
    this.failedPath = failedPath;
    this.onError = onError;
  }

  boolean isPending() {
    return !isStuck && disk.exists(path);
  }

  /** Returns whether deleting failed. The leftover file must not trigger snapshots endlessly. */
  boolean isStuck() {
    return isStuck;
  }

  void refuse(String why) {
    try {
      disk.replace(path, why);
    } catch (IOException e) {
      // The disk may be full. The event log has the reason, too.
    }
    try {
      disk.rename(path, failedPath);
    } catch (IOException e) {
      delete();
    }
  }

  void delete() {
    try {
      disk.delete(path);
      isStuck = false;
    } catch (IOException e) {
      isStuck = true;
      onError.accept(path + " cannot be deleted: " + e);
    }
  }
}
