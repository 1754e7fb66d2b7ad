package io.hotpair.engine.lab.dev;

import io.hotpair.engine.process.CommandException;
import io.hotpair.journal.disk.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The directory of a development cluster, which one command at a time may use. */
public final class DevDirectory implements AutoCloseable {
  /** Marks the directory, so that the command never starts processes on a real cluster's data. */
  private static final String MARKER = "DEVELOPMENT";

  private final Path path;
  private final FileChannel lock;

  /** Creates the directory, or opens the one that an earlier run has left. */
  public DevDirectory(Path chosen) throws IOException {
    path = chosen.toAbsolutePath().normalize();
    String[] names = path.toFile().list();
    if (Files.isRegularFile(path) || (names != null && names.length > 0 && !isOne(path))) {
      throw new CommandException(
          "--dir "
              + path
              + " holds something other than a development cluster. Name a new directory");
    }
    try {
      DurableFiles.createDirectories(path);
      lock =
          FileChannel.open(
              path.resolve(MARKER), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException | UncheckedIOException e) {
      throw new CommandException(
          "--dir " + path + " cannot be written (" + e + "). Name another directory", e);
    }
    if (lock.tryLock() == null) {
      lock.close();
      throw new CommandException(
          "another 'hotpair dev' is running in " + path + ". Stop it with Ctrl-C first");
    }
  }

  static boolean isOne(Path directory) {
    // A project may have a text of that name.
    File marker = directory.resolve(MARKER).toFile();
    return marker.isFile() && marker.length() == 0;
  }

  /** Renames a directory that an earlier run has left, and returns its new path. */
  public static Optional<Path> setAside(Path chosen) throws IOException {
    if (!isOne(chosen)) {
      return Optional.empty();
    }
    try (DevDirectory old = new DevDirectory(chosen)) {
      for (int number = 1; ; number++) {
        Path aside = Path.of(old.path + ".old-" + number);
        if (!Files.exists(aside, LinkOption.NOFOLLOW_LINKS)) {
          return Optional.of(Files.move(old.path, aside, StandardCopyOption.ATOMIC_MOVE));
        }
      }
    } catch (FileSystemException e) {
      throw new CommandException(
          "--fresh cannot rename " + chosen + " (" + e + "). Name a new directory with --dir", e);
    }
  }

  Path path() {
    return path;
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
