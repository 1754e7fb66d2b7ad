package io.hotpair.journal.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A dedicated lock file that gives one process exclusive use of the files next to it. No other code
 * may open the lock file. The file contains the holder's pid. The operating system releases the
 * lock when the process exits or crashes, and the file stays in place.
 */
public final class LockFile implements AutoCloseable {
  /*
   * A POSIX lock belongs to the process, and closing any of the process's descriptors for the file
   * releases the lock. A second attempt from the same process must therefore be refused before it
   * opens the file. That requires process-wide state.
   */
  private static final Set<Object> HELD_BY_THIS_PROCESS = ConcurrentHashMap.newKeySet();

  private final Object key;
  private FileChannel channel;

  private LockFile(Object key) {
    this.key = key;
  }

  /**
   * Acquires the lock.
   *
   * @param file the lock file, which is created if it is missing. Its directory must exist.
   * @param refusal creates the exception to throw if the lock is already held. It receives the
   *     holder's pid.
   * @throws IOException if the file cannot be used.
   */
  public static LockFile acquire(Path file, Function<String, RuntimeException> refusal)
      throws IOException {
    return acquire(file, refusal, ProcessHandle.current().pid() + "\n");
  }

  /**
   * Takes the lock without writing the pid, so the file stays empty and never changes.
   *
   * @param file of the lock, created if it is missing; its directory exists.
   * @param refusal what to throw if the lock is held.
   * @return the lock.
   * @throws IOException if the file cannot be used.
   */
  public static LockFile acquireAnonymously(Path file, Supplier<RuntimeException> refusal)
      throws IOException {
    return acquire(file, pid -> refusal.get(), "");
  }

  private static LockFile acquire(
      Path file, Function<String, RuntimeException> refusal, String text) throws IOException {
    Object key = keyOf(file);
    if (!HELD_BY_THIS_PROCESS.add(key)) {
      throw refusal.apply(Long.toString(ProcessHandle.current().pid()));
    }
    LockFile lock = new LockFile(key);
    try {
      lock.channel = FileChannel.open(file, StandardOpenOption.WRITE);
      if (lock.channel.tryLock() == null) {
        String pid = Files.readString(file).strip();
        throw refusal.apply(pid.isEmpty() ? "(pid unknown)" : pid);
      }
      // Overwrite before truncating, so that no new block is needed on a full disk.
      lock.channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
      lock.channel.truncate(text.length());
      return lock;
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * Returns an identity of the file that does not depend on its path. An existing file is not
   * opened.
   */
  private static Object keyOf(Path file) throws IOException {
    if (!Files.exists(file)) {
      try {
        Files.createFile(file);
      } catch (FileAlreadyExistsException e) {
        // Another thread or process created the file first, and may already hold the lock.
      }
    }
    Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    return key == null ? file.toRealPath() : key;
  }

  @Override
  public void close() throws IOException {
    try {
      if (channel != null) {
        channel.close();
      }
    } finally {
      HELD_BY_THIS_PROCESS.remove(key);
    }
  }
}
