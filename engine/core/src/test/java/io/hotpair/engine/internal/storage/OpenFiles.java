package io.hotpair.engine.internal.storage;

import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the files that this process has open. */
final class OpenFiles {
  private OpenFiles() {}

  /** Returns the sorted names of those below a directory. A deleted file's ends in "(deleted)". */
  static List<String> below(Path directory) throws IOException {
    Path real = directory.toRealPath();
    List<String> names = new ArrayList<>();
    for (Path descriptor : TestFiles.list(Path.of("/proc/self/fd")).toList()) {
      try {
        Path file = Files.readSymbolicLink(descriptor);
        if (file.startsWith(real)) {
          names.add(file.getFileName().toString());
        }
      } catch (NoSuchFileException e) {
        // closed since it was listed
      }
    }
    return names.stream().sorted().toList();
  }
}
