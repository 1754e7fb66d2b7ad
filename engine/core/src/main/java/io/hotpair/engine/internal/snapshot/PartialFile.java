package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.state.SnapshotException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;

/**
 * A partly received snapshot. The file name identifies the snapshot, so a restarted node can resume
 * the transfer. Not thread-safe.
 */
final class PartialFile implements AutoCloseable {
  private static final Pattern NAME =
      Pattern.compile("\\.part-s(\\d{1,18})-e(\\d{1,18})-l(\\d{1,18})");

  /** Covers the end frame, whose checksum depends on the whole snapshot. */
  private static final int TAIL_LENGTH = 64;

  final Path path;
  final long sequence;
  final long epoch;
  final long totalLength;
  private final Disk disk;
  private final Disk.OpenFile file;
  private ByteBuffer bytes = ByteBuffer.allocate(0);
  private long length;

  private PartialFile(Disk disk, Path path, long sequence, long epoch, long totalLength)
      throws IOException {
    this.disk = disk;
    this.path = path;
    this.sequence = sequence;
    this.epoch = epoch;
    this.totalLength = totalLength;
    file = disk.openToWrite(path);
    length = disk.length(path);
    reopen();
  }

  static PartialFile begin(Disk disk, Path directory, long sequence, long epoch, long totalLength)
      throws IOException {
    String name = ".part-s" + sequence + "-e" + epoch + "-l" + totalLength;
    disk.delete(directory.resolve(name));
    return new PartialFile(disk, directory.resolve(name), sequence, epoch, totalLength);
  }

  /**
   * Returns the newest partial file left by an earlier process, or null. Deletes all other partial
   * files.
   */
  static PartialFile find(Disk disk, Path directory) throws IOException {
    PartialFile newest = null;
    for (Path path : disk.list(directory)) {
      Matcher name = NAME.matcher(path.getFileName().toString());
      if (name.matches()) {
        long sequence = Long.parseLong(name.group(1));
        if (newest == null || sequence > newest.sequence) {
          if (newest != null) {
            newest.delete();
          }
          newest =
              new PartialFile(
                  disk,
                  path,
                  sequence,
                  Long.parseLong(name.group(2)),
                  Long.parseLong(name.group(3)));
        } else {
          disk.delete(path);
        }
      }
    }
    return newest;
  }

  /**
   * Makes the file's end missing, so that a primary must have this very snapshot to complete it.
   */
  void reopen() {
    length = Math.max(0, Math.min(length, totalLength - TAIL_LENGTH));
  }

  /** Returns whether all bytes have arrived at some time. */
  boolean hasAllBytes() {
    return disk.length(path) == totalLength;
  }

  boolean isOf(long otherSequence, long otherEpoch, long otherLength) {
    return sequence == otherSequence && epoch == otherEpoch && totalLength == otherLength;
  }

  void append(DirectBuffer piece) throws IOException {
    int count = piece.capacity();
    if (bytes.capacity() < count) {
      bytes = ByteBuffer.allocateDirect(count);
    }
    bytes.clear();
    piece.getBytes(0, bytes, count);
    bytes.flip();
    file.write(bytes, length);
    length += count;
  }

  /**
   * Fsyncs the file.
   *
   * @throws SnapshotException if the fsync fails. The caller must then discard the file, because
   *     the data may not be on disk even if reads and a second fsync succeed.
   */
  void force() {
    try {
      file.force();
    } catch (IOException e) {
      throw new SnapshotException("cannot write " + path + ": " + e, e);
    }
  }

  long length() {
    return length;
  }

  void delete() throws IOException {
    file.close();
    disk.delete(path);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
