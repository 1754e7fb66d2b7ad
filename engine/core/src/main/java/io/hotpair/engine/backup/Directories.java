package io.hotpair.engine.backup;

import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Checks of the directories that backup and restore write to. */
final class Directories {
  /** The root of an ext4 volume always contains this directory. */
  private static final String LOST_AND_FOUND = "lost+found";

  private Directories() {}

  /** Returns whether a directory is missing, or contains nothing but the ignored names. */
  static boolean isEmpty(Path directory, Set<String> ignored) throws IOException {
    if (!Files.exists(directory)) {
      return true;
    }
    return Files.isDirectory(directory)
        && DurableFiles.list(directory).stream()
            .map(entry -> entry.getFileName().toString())
            .allMatch(name -> name.equals(LOST_AND_FOUND) || ignored.contains(name));
  }
}
