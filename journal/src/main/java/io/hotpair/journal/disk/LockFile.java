package io.hotpair.journal.disk;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A dedicated lock file that gives one process exclusive use of the files next to it. No other code
 * should open the lock file. The file contains the holder's pid. The operating system releases the
 * lock when the process exits or crashes, and the file stays in place.
 */
public final class LockFile implements AutoCloseable {
  /** Unlike Hotpair's own classes, this monitor is the same in every class loader. */
  private static final Object JVM_WIDE = FileLock.class;

  /** The POSIX lock covers the bytes before this one, and {@link #reinforce} locks this one. */
  private static final long LAST_BYTE = 1L << 30;

  private final Path file;
  private final FileChannel channel;
  private NativeFile reinforcement;

  private LockFile(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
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
    return signed(take(file, refusal), ownPid() + "\n");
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
    return signed(take(file, pid -> refusal.get()), "");
  }

  /**
   * Like {@link #acquire}, but the lock also survives if other code in this process reads the file,
   * as a copy of the directory does.
   */
  public static LockFile acquireFirmly(Path file, Function<String, RuntimeException> refusal)
      throws IOException {
    LockFile lock = take(file, refusal);
    try {
      lock.reinforce();
    } catch (IOException | RuntimeException | LinkageError e) {
      lock.close();
      throw e;
    }
    return signed(lock, ownPid() + "\n");
  }

  private static LockFile take(Path file, Function<String, RuntimeException> refusal)
      throws IOException {
    synchronized (JVM_WIDE) {
      if (isOpenInThisProcess(file)) {
        throw refusal.apply(ownPid());
      }
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      try {
        FileLock last =
            channel.tryLock(0, LAST_BYTE, false) == null
                ? null
                : channel.tryLock(LAST_BYTE, 1, false);
        if (last == null) {
          String pid = Files.readString(file).strip();
          throw refusal.apply(pid.isEmpty() ? "(pid unknown)" : pid);
        }
        last.release();
        return new LockFile(file, channel);
      } catch (IOException | RuntimeException e) {
        channel.close();
        throw e;
      }
    }
  }

  /** Adds a lock that belongs to one descriptor, where the system has such locks. */
  private void reinforce() throws IOException {
    if (NativeFile.isSupported()) {
      reinforcement = NativeFile.open(file);
      reinforcement.setLocked(LAST_BYTE, true);
    }
  }

  private static LockFile signed(LockFile lock, String text) throws IOException {
    try {
      // Overwrite before truncating, so that no new block is needed on a full disk.
      lock.channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
      lock.channel.truncate(text.length());
      return lock;
    } catch (IOException e) {
      lock.close();
      throw e;
    }
  }

  private static String ownPid() {
    return Long.toString(ProcessHandle.current().pid());
  }

  /**
   * Returns whether this process has a file open. Closing any descriptor of a file releases all of
   * the process's POSIX locks on it, so a lock file must not be opened a second time. The kernel is
   * asked, because another class loader's copy of Hotpair would not share a static field.
   */
  public static boolean isOpenInThisProcess(Path file) {
    File[] descriptors = new File("/proc/self/fd").listFiles();
    try {
      Path real = file.toRealPath();
      return descriptors != null
          && Arrays.stream(descriptors).anyMatch(each -> leadsTo(each.toPath(), real));
    } catch (IOException e) {
      return false; // the file is missing
    }
  }

  /** Compares the names first, because examining a file on a dead network mount would block. */
  private static boolean leadsTo(Path descriptor, Path file) {
    try {
      return Files.readSymbolicLink(descriptor).endsWith(file.getFileName())
          && Files.isSameFile(descriptor, file);
    } catch (IOException e) {
      return false; // the descriptor was just closed
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (JVM_WIDE) {
      if (reinforcement != null) {
        // A child process that is just starting may still share the descriptor.
        reinforcement.setLocked(LAST_BYTE, false);
        reinforcement.close();
        reinforcement = null;
      }
      channel.close();
    }
  }
}
