package io.hotpair.engine.operator.commands;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Fixes the ownership of files that a command wrote in {@code hotpair.dir} while running as root.
 * The files are given to the user who owns the directory. The service runs as that user, and could
 * otherwise not write to the files at its next start.
 */
final class RootOwnedFiles {
  private static final int ROOT = 0;

  /**
   * The tolerance for deciding whether a file was written after the command started. File
   * timestamps are coarser than the system clock.
   */
  private static final Duration TIME_TOLERANCE = Duration.ofSeconds(2);

  private RootOwnedFiles() {}

  /** Runs a command, then changes the owner of its files, even if the command failed. */
  static <T> T transferAfter(Path directory, PrintWriter err, Callable<T> command)
      throws Exception {
    Instant since = Instant.now().minus(TIME_TOLERANCE);
    try {
      return command.call();
    } finally {
      if ("root".equals(System.getProperty("user.name")) && Files.isDirectory(directory)) {
        transferOrWarn(directory, since, err);
      }
    }
  }

  private static void transferOrWarn(Path directory, Instant since, PrintWriter err) {
    try {
      transfer(directory.toRealPath(), since);
    } catch (IOException | UncheckedIOException e) {
      err.println(
          "hotpair: files in "
              + directory
              + " may still belong to root ("
              + e
              + "), and a process of another user cannot write them. Run: chown -R --reference="
              + directory
              + " "
              + directory);
      err.flush();
    }
  }

  private static void transfer(Path directory, Instant since) throws IOException {
    if (Files.getAttribute(directory, "unix:uid").equals(ROOT)) {
      return;
    }
    PosixFileAttributes wanted = Files.readAttributes(directory, PosixFileAttributes.class);
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        if (isWrittenByRoot(file, since)) {
          PosixFileAttributeView view =
              Files.getFileAttributeView(file, PosixFileAttributeView.class, NOFOLLOW_LINKS);
          view.setGroup(wanted.group());
          view.setOwner(wanted.owner());
        }
      }
    }
  }

  /**
   * Returns whether the command wrote this file as root. Excludes older files, such as lost+found,
   * and links to files elsewhere.
   */
  private static boolean isWrittenByRoot(Path file, Instant since) throws IOException {
    PosixFileAttributes found =
        Files.readAttributes(file, PosixFileAttributes.class, NOFOLLOW_LINKS);
    return Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS).equals(ROOT)
        && !found.lastModifiedTime().toInstant().isBefore(since)
        && (found.isDirectory()
            || (found.isRegularFile()
                && Files.getAttribute(file, "unix:nlink", NOFOLLOW_LINKS).equals(1)));
  }
}
