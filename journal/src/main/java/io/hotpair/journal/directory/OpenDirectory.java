package io.hotpair.journal.directory;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.disk.HeldFile;
import io.hotpair.journal.disk.LockFile;
import io.hotpair.journal.disk.Volume;
import io.hotpair.journal.record.SkipTable;
import java.io.File;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The lock and the small files of a journal's directory, which are written again if something
 * deletes them while the journal is open. Thread-safe.
 */
public final class OpenDirectory implements AutoCloseable {
  private final Path directory;
  private final NodeIdentity identity;
  private final long incarnation;
  private final Volume volume;
  private final File lockFile;
  private final File identityFile;
  private final File incarnationFile;
  private final File skipFile;
  private LockFile lock;
  private Object lockKey;
  private long lockModifiedMs;
  private volatile SkipTable skips;
  private boolean isUnlocked;
  private boolean isClosed;

  /** Takes over the lock of a directory whose files exist. */
  public OpenDirectory(
      Path directory, LockFile lock, NodeIdentity identity, long incarnation, SkipTable skips)
      throws IOException {
    this.directory = directory;
    this.lock = lock;
    this.identity = identity;
    this.incarnation = incarnation;
    this.skips = skips;
    volume = Volume.of(directory);
    lockFile = directory.resolve(DirectoryLock.FILE_NAME).toFile();
    lockKey = keyOfLock();
    identityFile = directory.resolve(NodeIdentity.FILE_NAME).toFile();
    incarnationFile = directory.resolve(IncarnationFile.FILE_NAME).toFile();
    skipFile = SkipFile.path(directory).toFile();
  }

  public long incarnation() {
    return incarnation;
  }

  public SkipTable skips() {
    return skips;
  }

  public synchronized void storeSkips(SkipTable table) throws IOException {
    SkipFile.write(directory, table);
    skips = table;
  }

  /**
   * Writes deleted files again, and returns whether there were any.
   *
   * @throws JournalException if another process has meanwhile opened the directory.
   */
  public synchronized boolean rewriteDeleted() throws IOException {
    boolean lacksLock = isLockGone();
    boolean lacksIdentity = HeldFile.isDeleted(identityFile);
    boolean lacksIncarnation = HeldFile.isDeleted(incarnationFile);
    boolean lacksSkips = !skips.rows().isEmpty() && HeldFile.isDeleted(skipFile);
    if (isClosed || !(lacksLock || isUnlocked || lacksIdentity || lacksIncarnation || lacksSkips)) {
      return false;
    }
    volume.createDirectories(directory);
    isUnlocked |= lacksLock;
    if (isUnlocked) {
      lock.close();
      lock = DirectoryLock.acquire(directory);
      lockKey = keyOfLock();
      isUnlocked = false;
    }
    if (lacksIdentity) {
      identity.write(directory);
    }
    if (lacksIncarnation) {
      new IncarnationFile(directory).write(incarnation);
    }
    if (lacksSkips) {
      DurableFiles.createDirectories(skipFile.toPath().getParent());
      SkipFile.write(directory, skips);
    }
    return true;
  }

  /** Returns whether the lock file is missing, or is another process's by now. */
  private boolean isLockGone() {
    long modifiedMs = lockFile.lastModified();
    if (modifiedMs != 0 && modifiedMs == lockModifiedMs) {
      return false;
    }
    try {
      boolean isGone = !keyOfLock().equals(lockKey);
      lockModifiedMs = isGone ? 0 : modifiedMs;
      return isGone;
    } catch (IOException e) {
      return e instanceof NoSuchFileException;
    }
  }

  private Object keyOfLock() throws IOException {
    return HeldFile.keyOf(lockFile.toPath());
  }

  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    lock.close();
  }
}
