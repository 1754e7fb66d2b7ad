package io.hotpair.engine.internal.status;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.journal.directory.DiskLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.status.AtomicCounter;
import org.jspecify.annotations.Nullable;

/**
 * Detects a stalled disk by making a small periodic write on a dedicated thread. Without the probe,
 * an idle process would not notice the stall. A blocked thread cannot raise a notice, so the probe
 * schedules a delayed notice before each write, and cancels it when the write returns.
 */
public final class DiskProbe implements Agent {
  /** The sleep between duty cycles. It is short so that the agent stops promptly. */
  public static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
  private static final String NOTICE = "disk.hangs";
  private static final String FILE = "disk.probe";

  /** The process's directory, and the subdirectories that are on other disks. */
  private final List<Path> directories = new ArrayList<>();

  private final AtomicCounter waitsSinceNs;
  private final Notices notices;
  private final ByteBuffer written = ByteBuffer.allocate(Long.BYTES);
  private long nextNs = System.nanoTime();
  private volatile @Nullable ProcessFile processFile;

  /**
   * Creates the probe. Raises a notice immediately if the directory is on an unsafe file system.
   *
   * @param waitsSinceNs set to the start time of the current write, and to 0 between writes
   * @param notices the process's notices, which are published without using the disk
   */
  public DiskProbe(Path directory, AtomicCounter waitsSinceNs, Notices notices) {
    Path absolute = directory.toAbsolutePath().normalize();
    directories.add(absolute);
    directories.addAll(DiskLayout.separate(absolute));
    this.waitsSinceNs = waitsSinceNs;
    this.notices = notices;
    directories.forEach(each -> UnsafeFileSystems.warn(each, notices));
  }

  /** Also checks the process's files in shared memory, from now on. Returns this probe. */
  public DiskProbe watch(ProcessFile file) {
    processFile = file;
    return this;
  }

  @Override
  public int doWork() {
    long nowNs = System.nanoTime();
    if (nowNs - nextNs < 0 || waitsSinceNs.isClosed()) {
      return 0;
    }
    nextNs = nowNs + INTERVAL_NS;
    ProcessFile shown = processFile;
    if (shown != null) {
      shown.check();
    }
    for (int i = 0; i < directories.size() && !waitsSinceNs.isClosed(); i++) {
      probe(directories.get(i));
    }
    return 0;
  }

  private void probe(Path directory) {
    waitsSinceNs.setRelease(System.nanoTime());
    notices.raise(
        NoticeCode.DISK_STALLED,
        NOTICE,
        "A write to "
            + directory
            + " has not returned for several seconds. This process can store nothing"
            + " until it does. Check the disk and the kernel log (dmesg).",
        Notices.SETTLING_NS);
    write(directory);
    if (!waitsSinceNs.isClosed()) {
      waitsSinceNs.setRelease(0);
    }
    notices.clear(NOTICE);
  }

  private void write(Path directory) {
    try (FileChannel channel =
        FileChannel.open(
            directory.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.write(written.clear());
      channel.force(false);
    } catch (IOException e) {
      // The disk responded. Write errors are reported by the components that they affect.
    }
  }

  @Override
  public String roleName() {
    return "hotpair-disk";
  }
}
