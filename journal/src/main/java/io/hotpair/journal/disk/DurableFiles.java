package io.hotpair.journal.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** File operations whose effects survive a power failure. */
public final class DurableFiles {
  public static final String ASIDE_PREFIX = ".tmp-";

  private DurableFiles() {}

  /**
   * Creates a directory and any missing parents, and fsyncs each new directory entry. Does nothing
   * if the directory exists.
   */
  public static void createDirectories(Path directory) throws IOException {
    Path absolute = directory.toAbsolutePath();
    if (!Files.isDirectory(absolute)) {
      createDirectories(absolute.getParent());
      Files.createDirectories(absolute); // tolerates concurrent creation by another component
      forceDirectory(absolute.getParent());
    }
  }

  /**
   * Replaces a file's text atomically. After any crash, the file has either the old text or the new
   * text.
   */
  public static void replace(Path file, String text) throws IOException {
    Path aside = file.resolveSibling(ASIDE_PREFIX + file.getFileName());
    write(aside, text);
    rename(aside, file);
  }

  /** Opens an empty file for writing, and truncates the file if it exists. Does not fsync. */
  public static FileChannel create(Path file) throws IOException {
    return FileChannel.open(
        file,
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.WRITE);
  }

  /** Writes a new file and fsyncs the file, but not its directory. */
  public static void write(Path file, String text) throws IOException {
    try (FileChannel channel = create(file)) {
      ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      channel.force(true);
    }
  }

  /**
   * Renames a file or directory within its file system, and fsyncs the old and the new parent. An
   * existing file with the new name is replaced.
   */
  public static void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    Path oldParent = from.toAbsolutePath().getParent();
    Path newParent = to.toAbsolutePath().getParent();
    forceDirectory(newParent);
    if (!oldParent.equals(newParent)) {
      forceDirectory(oldParent);
    }
  }

  /** Fsyncs a file's contents. */
  public static void forceFile(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /** Fsyncs the entries of a directory. */
  public static void forceDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Fsyncs all files directly in a directory, and then the directory. */
  public static void forceTree(Path directory) throws IOException {
    for (Path file : list(directory)) {
      forceFile(file);
    }
    forceDirectory(directory);
  }

  /** Returns the entries of a directory, sorted by name. */
  public static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }

  /** Like {@link #deleteTree}, but something else may delete the files before or meanwhile. */
  public static void deleteIfPresent(Path path) throws IOException {
    String[] names = Files.isSymbolicLink(path) ? null : path.toFile().list();
    for (int i = 0; names != null && i < names.length; i++) {
      deleteIfPresent(path.resolve(names[i]));
    }
    Files.deleteIfExists(path);
  }

  /** Deletes an existing file, or deletes an existing directory recursively. */
  public static void deleteTree(Path directory) throws IOException {
    List<Path> all;
    try (Stream<Path> entries = Files.walk(directory)) {
      all = entries.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : all) {
      Files.deleteIfExists(path);
    }
  }
}
