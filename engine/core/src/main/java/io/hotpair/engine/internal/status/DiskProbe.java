package io.hotpair.engine.internal.status;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Names a disk that hangs. Whoever waits for one cannot say so any more, and while nothing is
 * written nobody would notice: so a thread of its own writes a little now and then, says beforehand
 * that it waits, and takes that back when the disk has answered.
 */
public final class DiskProbe implements Agent {
  /** Between two turns: so that it ends soon when it is told to. */
  public static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
  private static final String NOTICE = "disk.hangs";
  private static final String FILE = "disk.probe";

  private final Path directory;
  private final AtomicCounter waitsSinceNs;
  private final Notices notices;
  private final ByteBuffer written = ByteBuffer.allocate(Long.BYTES);
  private long nextNs = System.nanoTime();

  /**
   * The counter shows since when the disk has not answered, 0 while it need not; notices are told
   * without a disk. Raises a notice at once if the directory is on a network file system.
   */
  public DiskProbe(Path directory, AtomicCounter waitsSinceNs, Notices notices) {
    this.directory = directory.toAbsolutePath().normalize();
    this.waitsSinceNs = waitsSinceNs;
    this.notices = notices;
    NetworkFileSystems.warn(this.directory, notices);
  }

  @Override
  public int doWork() {
    long nowNs = System.nanoTime();
    if (nowNs - nextNs < 0 || waitsSinceNs.isClosed()) {
      return 0;
    }
    nextNs = nowNs + INTERVAL_NS;
    waitsSinceNs.setRelease(nowNs);
    notices.raise(
        NoticeCode.DISK_STALLED,
        NOTICE,
        "A write to "
            + directory
            + " has not returned for several seconds. This process can store nothing"
            + " until it does. Check the disk and the kernel log (dmesg).",
        Notices.SETTLING_NS);
    write();
    if (!waitsSinceNs.isClosed()) {
      waitsSinceNs.setRelease(0);
    }
    notices.clear(NOTICE);
    return 0;
  }

  private void write() {
    try (FileChannel channel =
        FileChannel.open(
            directory.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.write(written.clear());
      channel.force(false);
    } catch (IOException e) {
      // It answers. What it refuses is told by those who need it.
    }
  }

  @Override
  public String roleName() {
    return "hotpair-disk";
  }
}
