package io.hotpair.transport.driver;

import io.aeron.CncFileDescriptor;
import io.hotpair.transport.memory.SharedMemory;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

/**
 * Restores a running driver's directory after something has deleted it, as systemd does at a
 * logout. The driver's mapped buffers survive that, but it could create no new ones.
 *
 * <p>A deleted file cannot be linked again, and a copy would not follow the counters. The files
 * that other programs map are therefore kept open, and return as links to those descriptors.
 */
final class DirectoryRepair implements AutoCloseable {
  private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final String DELETED = " (deleted)";

  private final DriverDirectory directory;
  private final SharedMemory memory;
  private final ErrorHandler events;
  private final File root;
  private final File counters;
  private final File[] buffers;
  private final Map<File, RandomAccessFile> held = new HashMap<>();
  private long listedMs;
  private long nextNs = System.nanoTime();
  private boolean isRunning;

  DirectoryRepair(DriverDirectory directory, SharedMemory memory, ErrorHandler events) {
    this.directory = directory;
    this.memory = memory;
    this.events = events;
    root = directory.path().toFile();
    counters = new File(root, CncFileDescriptor.CNC_FILE);
    buffers = new File[] {new File(root, "publications"), new File(root, "images")};
  }

  /** Call this once the driver has created its files. */
  synchronized void start() {
    isRunning = true;
    holdFiles();
  }

  /** Allocates nothing unless the directory has changed. */
  void poll() {
    pollAt(System.nanoTime());
  }

  void pollAt(long nowNs) {
    if (nowNs - nextNs >= 0) {
      nextNs = nowNs + INTERVAL_NS;
      if (restoreIfDeleted()) {
        events.onError(new SharedMemoryDeletedEvent(directory.path()));
      }
    }
  }

  private synchronized boolean restoreIfDeleted() {
    if (!isRunning) {
      return false;
    }
    boolean lacksCounters = held.containsKey(counters) && !counters.exists();
    if (!lacksCounters && buffers[0].exists() && buffers[1].exists()) {
      if (root.lastModified() != listedMs) {
        holdFiles();
      }
      return false;
    }
    try {
      for (File each : buffers) {
        Files.createDirectories(each.toPath());
      }
      directory.lockAgain();
      memory.claimAgain();
      linkDeletedFiles();
    } catch (IOException e) {
      // The deletion may still be in progress. The next check tries again.
    }
    return true;
  }

  private void holdFiles() {
    listedMs = root.lastModified();
    File[] files = root.listFiles(File::isFile);
    List<File> present = files == null ? List.of() : List.of(files);
    if (!present.contains(counters)) {
      return; // they are being deleted
    }
    for (File file : List.copyOf(held.keySet())) {
      if (!present.contains(file)) {
        CloseHelper.quietClose(held.remove(file));
      }
    }
    for (File file : present) {
      // A node that restarts in this process replaces its files.
      boolean isOwnLink = Files.isSymbolicLink(file.toPath());
      if (!isOwnLink && !file.getName().equals(SharedMemory.CLAIM_FILE)) {
        try {
          CloseHelper.quietClose(held.put(file, new RandomAccessFile(file, "r")));
        } catch (IOException e) {
          // Only tools would miss the file after a deletion.
        }
      }
    }
  }

  private void linkDeletedFiles() throws IOException {
    File[] descriptors = new File("/proc/" + ProcessHandle.current().pid() + "/fd").listFiles();
    for (File descriptor : descriptors == null ? new File[0] : descriptors) {
      String target = targetOf(descriptor.toPath());
      for (File file : held.keySet()) {
        if (target.equals(file + DELETED) && !file.exists()) {
          Files.createSymbolicLink(file.toPath(), descriptor.toPath());
        }
      }
    }
    if (!counters.exists()) {
      CloseHelper.quietClose(held.remove(counters)); // it was moved, or there is no /proc
    }
  }

  private static String targetOf(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException e) {
      return ""; // the descriptor was just closed
    }
  }

  /** Call this before the driver deletes its directory. */
  @Override
  public synchronized void close() {
    isRunning = false;
    for (File file : held.keySet()) {
      // Another file may get the descriptor's number.
      if (Files.isSymbolicLink(file.toPath())) {
        file.delete();
      }
    }
    CloseHelper.quietCloseAll(held.values());
    held.clear();
  }
}
