package io.hotpair.engine.lab.dev;

import io.hotpair.engine.process.CommandException;
import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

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
    if (Files.isRegularFile(path)
        || (names != null && names.length > 0 && !Files.exists(path.resolve(MARKER)))) {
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

  Path path() {
    return path;
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
