package io.hotpair.transport;

import io.aeron.CncFileDescriptor;
import java.io.File;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/**
 * The directory of an embedded driver, one for each launch, so that no two drivers ever share one.
 * The next launch under the same name removes what a killed process left behind, as it holds
 * memory. That a process lives is told by the lock that it holds, never by its pid: containers may
 * share the memory and number their processes each for itself.
 */
final class DriverDirectory implements AutoCloseable {
  private static final Pattern NAME =
      Pattern.compile("((hotpair-.+-)(\\d+)-[0-9a-f]{8})(\\.lock)?");

  /** Without a lock: more than a driver takes between two beats, however busy the host is. */
  private static final long BEAT_TIMEOUT_MS = 2_000;

  private static final long BEAT_LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Path path;
  private final LifeLock lock;

  private DriverDirectory(Path path, LifeLock lock) {
    this.path = path;
    this.lock = lock;
  }

  /**
   * Names a directory, which the driver makes and deletes.
   *
   * @param base in which it will be; created if missing.
   * @param name of the process.
   * @throws TransportException if nothing can be made there.
   */
  static DriverDirectory claim(Path base, String name) {
    String prefix = "hotpair-" + System.getProperty("user.name", "unknown") + "-" + name + "-";
    try {
      if (!Files.isDirectory(base)) {
        Files.createDirectories(base);
      }
      Path real = base.toRealPath();
      removeLeftOvers(real, prefix);
      String unique = UUID.randomUUID().toString().substring(0, 8);
      Path path = real.resolve(prefix + ProcessHandle.current().pid() + "-" + unique);
      return new DriverDirectory(path, LifeLock.hold(lockOf(path)));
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

  private static Path lockOf(Path directory) {
    return directory.resolveSibling(directory.getFileName() + ".lock");
  }

  private static void removeLeftOvers(Path base, String prefix) {
    File[] entries = base.toFile().listFiles();
    if (entries == null) {
      return;
    }
    for (File entry : entries) {
      Matcher matcher = NAME.matcher(entry.getName());
      if (matcher.matches() && matcher.group(2).equals(prefix)) {
        File directory = new File(entry.getParentFile(), matcher.group(1));
        Path lock = lockOf(directory.toPath());
        if (Files.exists(lock)) {
          LifeLock.removeIfFree(lock, () -> IoUtil.delete(directory, true));
        } else if (!isBeating(directory, Long.parseLong(matcher.group(3)))) {
          IoUtil.delete(directory, true);
        }
      }
    }
  }

  /** Where there is no lock: an earlier build made the directory, or the file system has none. */
  private static boolean isBeating(File directory, long pid) {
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
      // How old the beat is says nothing: hosts' clocks are set, and drivers do not follow them.
      while (driver.consumerHeartbeatTime() == beatMs && System.nanoTime() - deadlineNs < 0) {
        LockSupport.parkNanos(BEAT_LOOK_NS);
      }
      return driver.consumerHeartbeatTime() != beatMs;
    } catch (RuntimeException e) {
      return false; // it never came so far as to beat
    } finally {
      BufferUtil.free(mapped);
    }
  }

  Path path() {
    return path;
  }

  /** Once the driver has deleted it, or is given up. */
  @Override
  public void close() {
    lock.close();
  }
}
