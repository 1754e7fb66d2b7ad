package io.hotpair.engine.backup;

import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.manifest.BackupFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * A file that is written under a temporary name, and renamed once it is complete and fsynced.
 * Closing the file before the rename deletes it.
 */
final class DraftFile extends OutputStream {
  private static final String NAME = ".draft";
  private static final int COPY_BYTES = 64 << 10;

  /**
   * The number of bytes between two fsyncs. A larger fsync would delay the node's writes if the
   * node and the backup share a disk.
   */
  private static final int FSYNC_BYTES = 1 << 20;

  private final Path path;
  private final DiskHook hook;
  private final FileChannel channel;
  private final CRC32C crc = new CRC32C();
  private long length;
  private long fsyncedLength;

  DraftFile(Path directory, DiskHook hook) throws IOException {
    this.hook = hook;
    path = directory.resolve(NAME);
    hook.beforeChanging(path);
    DurableFiles.createDirectories(directory);
    channel = DurableFiles.create(path);
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int count) throws IOException {
    hook.beforeChanging(path);
    ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, count);
    while (buffer.hasRemaining()) {
      channel.write(buffer);
    }
    crc.update(bytes, offset, count);
    length += count;
    if (length - fsyncedLength >= FSYNC_BYTES) {
      channel.force(false);
      fsyncedLength = length;
    }
  }

  /** Appends a whole file, and returns the checksum of that file. */
  long append(FileChannel source, Throttle throttle, String task) throws IOException {
    CRC32C sourceCrc = new CRC32C();
    ByteBuffer buffer = ByteBuffer.allocate(COPY_BYTES);
    double size = (double) source.size();
    for (long at = 0; source.read(buffer.clear(), at) >= 0; at += buffer.position()) {
      sourceCrc.update(buffer.array(), 0, buffer.position());
      write(buffer.array(), 0, buffer.position());
      throttle.onBytes(buffer.position(), task, at / size);
    }
    return sourceCrc.getValue();
  }

  /** Appends a file of a backup, and verifies its checksum. */
  void append(Path backup, BackupFile file, Throttle throttle, String task) throws IOException {
    file.requirePresent(backup);
    try (FileChannel source = FileChannel.open(backup.resolve(file.name()))) {
      file.requireChecksum(backup, append(source, throttle, task));
    }
  }

  Path path() {
    return path;
  }

  long length() {
    return length;
  }

  long checksum() {
    return crc.getValue();
  }

  /** Fsyncs the file and renames it, within its directory. */
  void publish(Path target) throws IOException {
    channel.force(true);
    hook.beforeChanging(target);
    DurableFiles.rename(path, target);
  }

  @Override
  public void close() throws IOException {
    if (channel.isOpen()) {
      channel.close();
      Files.deleteIfExists(path);
    }
  }
}
