package io.hotpair.journal.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The file system on which a directory has been found. A path also vanishes if that is unmounted.
 * Never use a regular file: on an overlay, its device number can differ from its directory's.
 */
public record Volume(Object device) {
  /** Returns the file system of a directory, or of its nearest ancestor that exists. */
  public static Volume of(Path path) throws IOException {
    Path absolute = path.toAbsolutePath();
    try {
      return new Volume(Files.getAttribute(absolute, "unix:dev"));
    } catch (NoSuchFileException e) {
      return of(absolute.getParent());
    }
  }

  /** Creates a directory if it is missing, but never on another file system. */
  public void createDirectories(Path directory) throws IOException {
    if (!equals(of(directory))) {
      throw new IOException("the disk of " + directory + " is no longer mounted there");
    }
    DurableFiles.createDirectories(directory);
  }
}
