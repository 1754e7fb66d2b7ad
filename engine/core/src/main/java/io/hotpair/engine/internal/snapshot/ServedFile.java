package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.MutableDirectBuffer;

/**
 * A verified snapshot file that is open for sending. The file stays readable through this object
 * even after it has been deleted.
 */
final class ServedFile implements SnapshotTransfers.Served, AutoCloseable {
  private static final int RETIRED = -1;

  private final AtomicInteger users = new AtomicInteger();
  private final SnapshotFile snapshot;
  private final Disk disk;
  private final Disk.OpenFile file;
  private ByteBuffer bytes = ByteBuffer.allocate(0);
  private volatile boolean wasSent;

  ServedFile(Disk disk, SnapshotFile snapshot) throws IOException {
    this.disk = disk;
    this.snapshot = snapshot;
    file = disk.openToRead(snapshot.path());
  }

  /**
   * Registers a transfer that reads the file. Returns false if {@link #tryRetire} has already
   * retired the file. Thread-safe.
   */
  boolean tryAcquire() {
    return users.updateAndGet(count -> count == RETIRED ? RETIRED : count + 1) != RETIRED;
  }

  @Override
  public void release() {
    users.decrementAndGet();
  }

  /**
   * Retires the file unless a transfer is running. Returns true if the file can now be closed. A
   * retired file accepts no more transfers.
   */
  boolean tryRetire() {
    return users.compareAndSet(0, RETIRED);
  }

  /**
   * Returns whether a transfer has reached the end. The next transfer needs a new verification,
   * because its replica may have found the file corrupt. Thread-safe.
   */
  boolean wasSent() {
    return wasSent;
  }

  boolean isDeleted() {
    return !disk.exists(snapshot.path());
  }

  @Override
  public long sequence() {
    return snapshot.sequence();
  }

  @Override
  public long epoch() {
    return snapshot.header().epoch();
  }

  @Override
  public long length() {
    return snapshot.length();
  }

  @Override
  public int read(long position, MutableDirectBuffer target, int length) {
    if (bytes.capacity() < length) {
      bytes = ByteBuffer.allocateDirect(length);
    }
    bytes.clear().limit(length);
    try {
      int read = file.read(bytes, position);
      if (read > 0) {
        target.putBytes(0, bytes, 0, read);
      }
      if (position + read == length()) {
        wasSent = true;
      }
      return read;
    } catch (IOException e) {
      return -1;
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
