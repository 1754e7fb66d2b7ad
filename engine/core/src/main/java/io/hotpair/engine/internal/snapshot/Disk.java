package io.hotpair.engine.internal.snapshot;

import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The file operations that snapshots and repairs need. The simulator implements them in memory. */
public interface Disk {
  /** An open file. It stays readable after it has been renamed or deleted. */
  interface OpenFile extends AutoCloseable {
    /** Returns the number of bytes read, or -1 at the end of the file. */
    int read(ByteBuffer target, long position) throws IOException;

    /** Writes all remaining bytes. */
    void write(ByteBuffer bytes, long position) throws IOException;

    /** Fsyncs the content and the length. */
    void force() throws IOException;

    @Override
    void close() throws IOException;
  }

  OpenFile openToRead(Path file) throws IOException;

  /** Opens a file without truncating it, or creates it. */
  OpenFile openToWrite(Path file) throws IOException;

  boolean exists(Path path);

  /** Returns a file's length, or 0 if the file does not exist. */
  long length(Path file);

  /** Returns a directory's entries, sorted by name. A missing directory has none. */
  List<Path> list(Path directory) throws IOException;

  /** Creates a directory and its parents durably. */
  void createDirectories(Path directory) throws IOException;

  /** Renames a file or directory atomically and durably. */
  void rename(Path from, Path to) throws IOException;

  /** Deletes a file or an empty directory, if it exists. A power failure may undo the deletion. */
  void delete(Path path) throws IOException;

  /** Returns the free space of a directory's disk, or {@link Long#MAX_VALUE} if it is unknown. */
  long freeBytes(Path directory);

  /** Opens an empty file, in place of any existing file. */
  default OpenFile create(Path file) throws IOException {
    delete(file);
    return openToWrite(file);
  }

  default void deleteTree(Path path) throws IOException {
    for (Path entry : list(path)) {
      deleteTree(entry);
    }
    delete(path);
  }

  default String readText(Path file) throws IOException {
    try (OpenFile open = openToRead(file)) {
      ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(length(file)));
      int read = 0;
      while (bytes.hasRemaining() && read >= 0) {
        read = open.read(bytes, bytes.position());
      }
      return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
    }
  }

  /** Deletes a file so that no power failure undoes it. */
  default void deleteDurably(Path file) throws IOException {
    Path draft = file.resolveSibling(DurableFiles.ASIDE_PREFIX + file.getFileName());
    rename(file, draft);
    delete(draft);
  }

  /** Replaces a file's text atomically and durably. */
  default void replace(Path file, String text) throws IOException {
    Path draft = file.resolveSibling(DurableFiles.ASIDE_PREFIX + file.getFileName());
    try (OpenFile open = create(draft)) {
      open.write(StandardCharsets.UTF_8.encode(text), 0);
      open.force();
    }
    rename(draft, file);
  }
}
