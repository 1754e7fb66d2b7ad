package io.hotpair.transport.driver;

import io.aeron.CncFileDescriptor;
import io.hotpair.transport.TransportException;
import java.io.File;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/**
 * The directory of an embedded driver. Each launch gets a new directory, so two drivers never share
 * one. A killed process leaves its directory behind, still occupying memory, and the next launch
 * with the same name removes it.
 *
 * <p>A file lock shows that a directory is in use. The pid cannot show this, because containers
 * with separate pid namespaces may share the same memory.
 */
public final class DriverDirectory implements AutoCloseable {
  private static final Pattern NAME =
      Pattern.compile("((hotpair-.+-)(\\d+)-[0-9a-f]{8})(\\.lock)?");

  /**
   * How long to wait for a driver's heartbeat when its directory has no lock. This exceeds the
   * heartbeat interval even on a very busy host.
   */
  private static final long BEAT_TIMEOUT_MS = 2_000;

  private static final long BEAT_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Path path;
  private volatile ProcessLock lock;

  private DriverDirectory(Path path, ProcessLock lock) {
    this.path = path;
    this.lock = lock;
  }

  /**
   * Reserves a directory name. The driver itself creates and deletes the directory.
   *
   * @param base the parent directory, which is created if it is missing.
   * @param name the name of the process.
   * @throws TransportException if the parent directory is not writable.
   */
  static DriverDirectory claim(Path base, String name) {
    String prefix = "hotpair-" + System.getProperty("user.name", "unknown") + "-" + name + "-";
    try {
      if (!Files.isDirectory(base)) {
        Files.createDirectories(base);
      }
      Path real = base.toRealPath();
      removeStaleDirectories(real, found -> found.group(2).equals(prefix));
      String unique = UUID.randomUUID().toString().substring(0, 8);
      Path path = real.resolve(prefix + ProcessHandle.current().pid() + "-" + unique);
      return new DriverDirectory(path, ProcessLock.hold(lockOf(path)));
    } catch (IOException e) {
      throw new TransportException(
          "cannot create a media driver directory in "
              + base
              + ": "
              + e
              + ". Make it writable, or set hotpair.aeron.dir",
          e);
    }
  }

  /**
   * Returns whether a directory's driver is embedded in a process that still runs.
   *
   * @param pid the process's id in its own container.
   */
  public static boolean isInUseBy(Path directory, String pid) {
    Matcher name = NAME.matcher(String.valueOf(directory.getFileName()));
    return name.matches() && name.group(3).equals(pid) && ProcessLock.isHeld(lockOf(directory));
  }

  /** Removes the directories of a killed process, which will not be launched again. */
  public static void removeLeftBy(Path base, long pid) {
    removeStaleDirectories(base, found -> found.group(3).equals(Long.toString(pid)));
  }

  private static Path lockOf(Path directory) {
    return directory.resolveSibling(directory.getFileName() + ".lock");
  }

  private static void removeStaleDirectories(Path base, Predicate<Matcher> isChosen) {
    File[] entries = base.toFile().listFiles();
    if (entries == null) {
      return;
    }
    for (File entry : entries) {
      Matcher matcher = NAME.matcher(entry.getName());
      if (matcher.matches() && isChosen.test(matcher)) {
        File directory = new File(entry.getParentFile(), matcher.group(1));
        Path lock = lockOf(directory.toPath());
        if (Files.exists(lock)) {
          ProcessLock.removeIfFree(lock, () -> delete(directory));
        } else if (!hasHeartbeat(directory, Long.parseLong(matcher.group(3)))) {
          delete(directory);
        }
      }
    }
  }

  /** Follows no link, because those of a {@link DirectoryRepair} may now lead anywhere. */
  private static void delete(File file) {
    File[] entries = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
    if (entries != null) {
      Arrays.stream(entries).forEach(DriverDirectory::delete);
    }
    file.delete();
  }

  /**
   * Returns whether a driver without a lock file is alive. The lock file is missing if the file
   * system does not support locks.
   */
  private static boolean hasHeartbeat(File directory, long pid) {
    if (ProcessHandle.of(pid).isPresent()) {
      return true;
    }
    MappedByteBuffer mapped = null;
    try {
      mapped = IoUtil.mapExistingFile(new File(directory, CncFileDescriptor.CNC_FILE), "counters");
      DirectBuffer meta = CncFileDescriptor.createMetaDataBuffer(mapped);
      RingBuffer driver =
          new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(mapped, meta));
      long beatMs = driver.consumerHeartbeatTime();
      long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BEAT_TIMEOUT_MS);
      // The age of the heartbeat proves nothing, because drivers do not follow changes to the
      // system clock. Wait for the heartbeat to change instead.
      while (driver.consumerHeartbeatTime() == beatMs && System.nanoTime() - deadlineNs < 0) {
        LockSupport.parkNanos(BEAT_POLL_NS);
      }
      return driver.consumerHeartbeatTime() != beatMs;
    } catch (RuntimeException e) {
      return false; // the driver died before its first heartbeat
    } finally {
      BufferUtil.free(mapped);
    }
  }

  /** Replaces a deleted lock file. */
  void lockAgain() throws IOException {
    if (!Files.exists(lockOf(path))) {
      lock.close();
      lock = ProcessLock.hold(lockOf(path));
    }
  }

  Path path() {
    return path;
  }

  /**
   * Releases the lock. Call this after the driver has deleted the directory or has been abandoned.
   */
  @Override
  public void close() {
    lock.close();
  }
}
