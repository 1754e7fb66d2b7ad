package io.hotpair.engine.events;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;

/**
 * Appends lines to an event log's file, and rotates the file when it is full. Starts a new file if
 * another program renames or deletes it. Not thread-safe.
 */
final class EventFile implements AutoCloseable {
  static final long FULL_LENGTH = 16 << 20;

  private final Path file;
  private final Path rotated;
  private FileChannel channel;

  /** Identifies the open file, which its name ceases to do if logrotate renames it. */
  private Object key;

  /** Whether the file may end with a partial line, after a killed process or a full disk. */
  private boolean isTorn = true;

  EventFile(Path file, Path rotated) throws IOException {
    this.file = file;
    this.rotated = rotated;
    channel = open();
  }

  private FileChannel open() throws IOException {
    FileChannel opened =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    key = keyOfName();
    isTorn = true;
    return opened;
  }

  private Object keyOfName() {
    try {
      return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    } catch (IOException e) {
      return null;
    }
  }

  private void reopen() throws IOException {
    FileChannel former = channel;
    channel = open();
    former.close();
  }

  /**
   * Appends whole lines. If a full file cannot be rotated, the lines are lost, because the journal
   * needs the disk more. The next call tries again.
   */
  void append(ByteBuffer lines) throws IOException {
    // If the whole directory has moved, the open file is the best place for the lines.
    if (!Objects.equals(key, keyOfName()) && Files.isDirectory(file.getParent())) {
      reopen();
    }
    if (channel.size() >= FULL_LENGTH) {
      rotate();
    }
    // Seek to the end first. A second process, started by mistake in the same directory, may have
    // appended to the file.
    long size = channel.size();
    channel.position(size);
    if (isTorn) {
      endTornLine(size);
    }
    isTorn = true;
    while (lines.hasRemaining()) {
      channel.write(lines);
    }
    isTorn = false;
  }

  private void rotate() throws IOException {
    // An operator, another process or an attempt that failed halfway may have moved the full file.
    if (file.toFile().length() >= FULL_LENGTH) {
      Files.move(file, rotated, StandardCopyOption.ATOMIC_MOVE);
    }
    reopen();
  }

  /** Terminates a partial last line, so that the next event starts on a new line. */
  private void endTornLine(long size) throws IOException {
    ByteBuffer last = ByteBuffer.allocate(1);
    if (size > 0 && channel.read(last, size - 1) == 1 && last.get(0) != '\n') {
      channel.write(ByteBuffer.wrap(new byte[] {'\n'}));
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
