package io.hotpair.transport.driver;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.agrona.CloseHelper;

/**
 * A file that a process keeps locked until it exits, even if it crashes. The lock proves that the
 * process is alive to every process that can see the file, including processes in other containers.
 */
final class ProcessLock implements AutoCloseable {
  /** Unlike Hotpair's own classes, this monitor is the same in every class loader. */
  private static final Object JVM_WIDE = FileLock.class;

  private final Path file;
  private final FileChannel channel;

  private ProcessLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /**
   * Creates and locks a file. If the file system does not support locks, the file is deleted again
   * and the result holds no lock.
   *
   * @param file a path that no other process creates.
   * @throws IOException if the file cannot be created.
   */
  static ProcessLock hold(Path file) throws IOException {
    synchronized (JVM_WIDE) {
      return createAndLock(file);
    }
  }

  private static ProcessLock createAndLock(Path file) throws IOException {
    FileChannel channel = null;
    try {
      do { // retry if another process is removing the file as stale
        CloseHelper.quietClose(channel);
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      } while (channel.tryLock() == null || !Files.exists(file));
      return new ProcessLock(file, channel);
    } catch (IOException e) {
      CloseHelper.quietClose(channel);
      if (channel == null) {
        throw e;
      }
      Files.deleteIfExists(file);
      return new ProcessLock(file, null);
    }
  }

  /**
   * Runs a cleanup action and then deletes the lock file, if no process holds the lock. Does
   * nothing if the state of the lock cannot be determined.
   *
   * @param file the lock file, which may no longer exist.
   * @param removal deletes the resource that the lock protects.
   */
  static void removeIfFree(Path file, Runnable removal) {
    synchronized (JVM_WIDE) {
      if (isOpenInThisProcess(file)) {
        return;
      }
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
          FileLock lock = channel.tryLock()) {
        if (lock != null) {
          removal.run();
          Files.deleteIfExists(file);
        }
      } catch (IOException e) {
        // Another process has removed the file, or the file belongs to another user.
      }
    }
  }

  /** Returns whether a process holds the lock, or false if that cannot be determined. */
  static boolean isHeld(Path file) {
    synchronized (JVM_WIDE) {
      if (isOpenInThisProcess(file)) {
        return true;
      }
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
          FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
        return lock == null;
      } catch (IOException e) {
        return false;
      }
    }
  }

  /**
   * Returns whether this process has a file open. Closing any descriptor of a file releases all of
   * the process's POSIX locks on it, so a lock file must not be opened a second time. The kernel is
   * asked, because another class loader's copy of Hotpair would not share a static field.
   */
  private static boolean isOpenInThisProcess(Path file) {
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
  public void close() {
    if (channel != null) {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        // The next process with the same name removes the file.
      }
      CloseHelper.quietClose(channel);
    }
  }
}
