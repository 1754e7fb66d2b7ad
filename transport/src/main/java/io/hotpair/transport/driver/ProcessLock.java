package io.hotpair.transport.driver;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.CloseHelper;

/**
 * A file that a process keeps locked until it exits, even if it crashes. The lock proves that the
 * process is alive to every process that can see the file, including processes in other containers.
 */
final class ProcessLock implements AutoCloseable {
  /*
   * A POSIX lock belongs to the process, and closing any of the process's descriptors for the file
   * releases the lock. A process must therefore never probe its own lock files. Tracking those
   * files requires process-wide state.
   */
  private static final Set<Path> HELD_BY_THIS_PROCESS = ConcurrentHashMap.newKeySet();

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
    HELD_BY_THIS_PROCESS.add(file);
    FileChannel channel = null;
    try {
      do { // retry if another process is removing the file as stale
        CloseHelper.quietClose(channel);
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      } while (channel.tryLock() == null || !Files.exists(file));
      return new ProcessLock(file, channel);
    } catch (IOException e) {
      HELD_BY_THIS_PROCESS.remove(file);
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
   * <p>The method is synchronized because a process cannot lock a file twice, and several clients
   * in one process may find the same stale file at once.
   *
   * @param file the lock file, which may no longer exist.
   * @param removal deletes the resource that the lock protects.
   */
  static synchronized void removeIfFree(Path file, Runnable removal) {
    if (HELD_BY_THIS_PROCESS.contains(file)) {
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

  /** Returns whether a process holds the lock, or false if that cannot be determined. */
  static synchronized boolean isHeld(Path file) {
    if (HELD_BY_THIS_PROCESS.contains(file)) {
      return true;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
        FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
      return lock == null;
    } catch (IOException e) {
      return false;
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
      HELD_BY_THIS_PROCESS.remove(file);
    }
  }
}
