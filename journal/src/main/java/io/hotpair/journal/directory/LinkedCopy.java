package io.hotpair.journal.directory;

import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Copies a closed journal's files as hard links, or byte by byte where links are impossible. */
final class LinkedCopy {
  private LinkedCopy() {}

  /**
   * Copies a file or a directory, and replaces what an interrupted call has left. The caller must
   * fsync the target's parent.
   */
  static void create(Path from, Path to) throws IOException {
    String name = from.getFileName().toString();
    if (name.equals(DirectoryLock.FILE_NAME) || name.startsWith(DurableFiles.ASIDE_PREFIX)) {
      return; // a shared lock file would make the copy look in use
    }
    if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
      DurableFiles.createDirectories(to);
      for (Path entry : DurableFiles.list(from)) {
        create(entry, to.resolve(entry.getFileName()));
      }
      DurableFiles.forceDirectory(to);
      return;
    }
    Files.deleteIfExists(to);
    try {
      Files.createLink(to, from);
    } catch (FileSystemException | UnsupportedOperationException e) {
      Files.copy(from, to);
      DurableFiles.forceFile(to);
    }
  }
}
