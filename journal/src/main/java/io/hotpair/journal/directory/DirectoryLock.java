package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.LockFile;
import java.io.IOException;
import java.nio.file.Path;

/** Locks a journal directory for exclusive use by one process. */
public final class DirectoryLock {
  public static final String FILE_NAME = "LOCK";

  private DirectoryLock() {}

  public static LockFile acquire(Path directory) throws IOException {
    NodeFiles.requireStartable(directory);
    return LockFile.acquireFirmly(
        directory.resolve(FILE_NAME),
        pid ->
            new JournalException(
                directory
                    + " is open in process "
                    + pid
                    + ": stop that process, or give this node another directory"));
  }
}
