package io.hotpair.transport.memory;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/**
 * The file system of an embedded driver's buffers, which other drivers may use too.
 *
 * <p>Buffers are sparse files, so the free space does not show what they may still take. Each
 * driver therefore publishes a claim: a sparse file with one byte for each KiB that it may write. A
 * killed process keeps its claim until its successor starts. Thread-safe.
 */
public final class SharedMemory implements StreamBudget.Memory {
  public static final String CLAIM_FILE = "claim";
  private static final int KIB = 1024;

  private final File directory;
  private final File base;
  private final MemoryLimit limit;

  /** What files without a claim took at startup. Later, they cannot be told from the buffers. */
  private volatile long foreignBytes;

  private long claimedBytes;

  /** Call this before the driver creates its directory. The buffers count towards the limit. */
  public SharedMemory(Path driverDirectory, MemoryLimit limit) {
    this.limit = limit;
    directory = driverDirectory.toFile();
    base = directory.getParentFile();
    foreignBytes = Math.max(0, base.getTotalSpace() - free() - claimedByOthers());
  }

  @Override
  public long capacity() {
    long total = base.getTotalSpace();
    long foreign = Math.min(foreignBytes, total - free());
    foreignBytes = foreign;
    return total - foreign;
  }

  @Override
  public long room() {
    return limit.room();
  }

  @Override
  public long free() {
    return base.getUsableSpace();
  }

  @Override
  public long claimedByOthers() {
    String[] names = base.list();
    long bytes = 0;
    for (int i = 0; names != null && i < names.length; i++) {
      if (names[i].startsWith("hotpair-") && !names[i].equals(directory.getName())) {
        bytes += KIB * new File(base, names[i] + File.separator + CLAIM_FILE).length();
      }
    }
    return bytes;
  }

  @Override
  public synchronized void claim(long bytes) {
    if (bytes == claimedBytes) {
      return;
    }
    try (RandomAccessFile file = new RandomAccessFile(new File(directory, CLAIM_FILE), "rw")) {
      file.setLength(bytes / KIB);
      claimedBytes = bytes;
    } catch (IOException e) {
      // The driver cannot create a buffer either, and reports that. The next claim tries again.
    }
  }

  /** Publishes the claim again, after its file was deleted. */
  public synchronized void claimAgain() {
    long bytes = claimedBytes;
    claimedBytes = 0;
    claim(bytes);
  }
}
