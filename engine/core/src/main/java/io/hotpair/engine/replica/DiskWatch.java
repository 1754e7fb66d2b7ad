package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.node.SharedRole;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Stops intake while the disk is nearly full, so that what is in flight can still be committed. One
 * thread, which may be slow.
 */
final class DiskWatch {
  private static final String NOTICE = "disk";

  private final Path directory;
  private final FileStore disk;
  private final long lowBytes;
  private final SharedRole sharedRole;
  private final EventLog log;
  private volatile boolean isLow;
  private volatile long freeBytes;

  DiskWatch(Path directory, long lowBytes, SharedRole sharedRole, EventLog log) {
    this.directory = directory;
    this.lowBytes = lowBytes;
    this.sharedRole = sharedRole;
    this.log = log;
    try {
      disk = Files.getFileStore(directory);
    } catch (IOException e) {
      throw new IllegalStateException("cannot find the disk of " + directory + ": " + e, e);
    }
    look();
  }

  /** Looks at the free space. */
  void look() {
    long free;
    try {
      free = disk.getUsableSpace();
    } catch (IOException e) {
      return; // the journal meets the same trouble, and names it
    }
    freeBytes = free;
    if (free < lowBytes != isLow) {
      boolean isLowNow = free < lowBytes;
      isLow = isLowNow;
      String why = isLowNow ? why(free) : null;
      sharedRole.stopIntake(why);
      log.event(
          isLowNow ? "diskLow" : "diskEnough",
          "directory",
          directory.toString(),
          "freeBytes",
          free,
          "lowBytes",
          lowBytes,
          "message",
          isLowNow ? "nothing more is taken from clients until some is freed" : "");
      note(why);
    }
  }

  private String why(long free) {
    return (free >> 20)
        + " MiB are free on the disk of "
        + directory
        + ", "
        + (lowBytes >> 20)
        + " are needed (hotpair.disk.low.bytes): nothing is taken from clients until some is freed";
  }

  private void note(String why) {
    if (why != null) {
      log.notices().raise(NOTICE, why);
    } else {
      log.notices().clear(NOTICE);
    }
  }

  /** Whether intake is stopped. Any thread. */
  boolean isLow() {
    return isLow;
  }

  /** Free space at the last look. Any thread. */
  long freeBytes() {
    return freeBytes;
  }
}
