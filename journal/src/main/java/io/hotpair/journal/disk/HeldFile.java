package io.hotpair.journal.disk;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a file open, so that its content outlives a deletion and can be written again. Never hold a
 * lock file, because closing it would release the lock. Only {@link #map} is thread-safe.
 */
public final class HeldFile implements AutoCloseable {
  private static final int CHUNK_LENGTH = 1 << 16;

  private final File file;

  /** Unlike a channel, this is not closed by an interrupt. */
  private RandomAccessFile content;

  private @Nullable Object key;
  private boolean isClosed;

  public HeldFile(Path path) throws IOException {
    file = path.toFile();
    key = keyOf(path);
    content = new RandomAccessFile(file, "r");
  }

  /** Returns what distinguishes a file from a later file of the same name. */
  public static @Nullable Object keyOf(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  /** Allocates nothing while the file exists. A disk error is no deletion. */
  public static boolean isDeleted(File file) {
    return !file.exists() && Files.notExists(file.toPath());
  }

  public boolean isDeleted() {
    return isDeleted(file);
  }

  /** Returns whether another file has taken this file's name. */
  public boolean isReplaced() {
    try {
      return !Objects.equals(key, keyOf(path()));
    } catch (IOException e) {
      return false;
    }
  }

  public long length() throws IOException {
    return content.length();
  }

  public Path path() {
    return file.toPath();
  }

  /** Maps the content, even if the file is deleted. Returns null once this object is closed. */
  public synchronized @Nullable FileMapping map() throws IOException {
    return isClosed ? null : FileMapping.of(content);
  }

  /** Copies the content to a new file, which has zeros from {@code end} on, and fsyncs the copy. */
  public void copyTo(Path draft, long end) throws IOException {
    Files.deleteIfExists(draft);
    byte[] chunk = new byte[CHUNK_LENGTH];
    byte[] zeros = new byte[CHUNK_LENGTH];
    try (RandomAccessFile copy = new RandomAccessFile(draft.toFile(), "rw")) {
      long at = 0;
      content.seek(0);
      for (int count = content.read(chunk); count > 0 && at < end; count = content.read(chunk)) {
        if (!Arrays.equals(chunk, 0, count, zeros, 0, count)) { // a segment is sparse
          copy.seek(at);
          copy.write(chunk, 0, (int) Math.min(count, end - at));
        }
        at += count;
      }
      copy.setLength(content.length());
      copy.getFD().sync();
    } catch (IOException e) {
      Files.deleteIfExists(draft); // it must not keep a full disk full
      throw e;
    }
  }

  /** Holds the copy that now has the file's name, which frees the original's disk space. */
  public void holdCopy() throws IOException {
    RandomAccessFile original = content;
    synchronized (this) {
      key = keyOf(path());
      content = new RandomAccessFile(file, "r");
    }
    original.close(); // this can be slow, so readers must not wait for it
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    CloseHelper.quietClose(content);
  }
}
