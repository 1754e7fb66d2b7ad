package io.hotpair.journal;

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
 * Keeps what lies beside it for one process: a file of its own, which nothing else may open, with
 * an operating system lock. Its text is the holder's pid. The system lets the lock go when the
 * process ends, however it ends; the file stays.
 */
public final class LockFile implements AutoCloseable {
  /*
   * A POSIX lock belongs to the process, and closing any of the process's descriptors of the file lets it
   * go. So a second opening from the same process must be turned away before it touches the file, and
   * only state of the whole process can do that.
   */
  private static final Set<Object> HELD_BY_THIS_PROCESS = ConcurrentHashMap.newKeySet();

  private final Object key;
  private FileChannel channel;

  private LockFile(Object key) {
    this.key = key;
  }

  /**
   * Takes the lock.
   *
   * @param file of the lock, made if it is missing; its directory exists.
   * @param refusal what to throw if it is held, given the holder's pid.
   * @return the lock.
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
      // In this order it takes no space that a full disk would refuse.
      lock.channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
      lock.channel.truncate(text.length());
      return lock;
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /** What names the file by whatever path it is reached; found without opening it. */
  private static Object keyOf(Path file) throws IOException {
    if (!Files.exists(file)) {
      try {
        Files.createFile(file);
      } catch (FileAlreadyExistsException e) {
        // Another one was faster, and may hold it already.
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
