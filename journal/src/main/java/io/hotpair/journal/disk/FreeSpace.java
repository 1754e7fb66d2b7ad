package io.hotpair.journal.disk;

import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Enforces a reserve of free space on the journal's disk. It queries a permanent directory, because
 * a segment's directory may be removed at any time. Thread-safe.
 */
public final class FreeSpace {
  private final Path directory;
  private final FileStore disk;
  private final long minFreeBytes;

  private FreeSpace(Path directory, FileStore disk, long minFreeBytes) {
    this.directory = directory;
    this.disk = disk;
    this.minFreeBytes = minFreeBytes;
  }

  public static FreeSpace of(Path directory, long minFreeBytes) throws IOException {
    return new FreeSpace(directory, Files.getFileStore(directory), minFreeBytes);
  }

  /** Throws if the free space is below the reserve. */
  public void require() {
    try {
      long free = disk.getUsableSpace();
      if (free < minFreeBytes) {
        throw new JournalException(
            directory
                + ": only "
                + free
                + " bytes are free on the disk, below the reserve of "
                + minFreeBytes
                + " (minFreeBytes). Free disk space and restart the node");
      }
    } catch (NoSuchFileException e) {
      // The directory was deleted, and is about to be written again.
    } catch (IOException e) {
      throw new JournalException(directory + ": cannot read the disk's free space: " + e, e);
    }
  }

  /** Returns whether the given number of bytes can be written without touching the reserve. */
  public boolean has(long bytes) throws IOException {
    return disk.getUsableSpace() - bytes >= minFreeBytes;
  }
}
