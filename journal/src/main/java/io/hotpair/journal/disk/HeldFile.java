package io.hotpair.journal.disk;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.agrona.CloseHelper;

/**
 * Keeps a file open, so that its content outlives a deletion and can be written again. Never hold a
 * lock file, because closing it would release the lock. Not thread-safe.
 */
public final class HeldFile implements AutoCloseable {
  private static final int CHUNK_LENGTH = 1 << 16;

  private final File file;
  private final Volume volume;

  /** Unlike a channel, this is not closed by an interrupt. */
  private RandomAccessFile content;

  public HeldFile(Path path) throws IOException {
    file = path.toFile();
    volume = Volume.of(path);
    content = new RandomAccessFile(file, "r");
  }

  /** Allocates nothing while the file exists. A disk error is no deletion. */
  public static boolean isDeleted(File file) {
    return !file.exists() && Files.notExists(file.toPath());
  }

  public boolean isDeleted() {
    return isDeleted(file);
  }

  public long length() throws IOException {
    return content.length();
  }

  public Path path() {
    return file.toPath();
  }

  /**
   * Copies the content to a draft, and fsyncs it. The draft is in the given directory, where a
   * restart deletes it.
   */
  public Path writeDraft(Path directory) throws IOException {
    return writeDraft(directory, Long.MAX_VALUE);
  }

  /** Like {@link #writeDraft(Path)}, but the draft has zeros from {@code end} on. */
  public Path writeDraft(Path directory, long end) throws IOException {
    volume.createDirectories(directory);
    Path draft = directory.resolve(DurableFiles.ASIDE_PREFIX + "rewritten-" + file.getName());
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
    return draft;
  }

  /** Gives a draft the file's name. The original stays held, because it may still be written. */
  public void install(Path draft) throws IOException {
    volume.createDirectories(path().getParent());
    DurableFiles.rename(draft, path());
  }

  /** Holds the installed copy, which frees the original's disk space. */
  public void holdCopy() throws IOException {
    RandomAccessFile original = content;
    content = new RandomAccessFile(file, "r");
    original.close();
  }

  @Override
  public void close() {
    CloseHelper.quietClose(content);
  }
}
