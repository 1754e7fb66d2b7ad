package io.hotpair.journal;

import java.io.IOException;
import java.nio.file.Path;

/** Locks a journal directory for exclusive use by one process. */
final class DirectoryLock {
  static final String FILE_NAME = "LOCK";

  private DirectoryLock() {}

  static LockFile acquire(Path directory) throws IOException {
    NodeFiles.requireStartable(directory);
    return LockFile.acquire(
        directory.resolve(FILE_NAME),
        pid ->
            new JournalException(
                directory
                    + " is open in process "
                    + pid
                    + ": stop that process, or give this node another directory"));
  }
}
