package io.hotpair.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A disk that refuses what is new to it, and takes it again, at a word: a file system within a
 * sparse file in a memory that has no room. As with a real one, the system tells of a refusal once
 * and keeps what was refused in memory as if it were written.
 */
final class RefusingDisk implements AutoCloseable {
  private static final long MEMORY_BYTES = 48 << 20;
  private static final long DISK_BYTES = 512 << 20;

  private final Path memory;
  private final Path image;
  private final Path directory;

  private RefusingDisk(Path memory) {
    this.memory = memory;
    image = memory.resolve("image");
    directory = memory.resolve("disk");
  }

  /** Makes one, if that is allowed here (Linux, root). */
  static Optional<RefusingDisk> mount(Path memory) throws IOException {
    Files.createDirectories(memory);
    if (!isDone(
        "mount",
        "-t",
        "tmpfs",
        "-o",
        "huge=never,size=" + MEMORY_BYTES,
        "test",
        memory.toString())) {
      return Optional.empty();
    }
    RefusingDisk disk = new RefusingDisk(memory);
    if (disk.format() && disk.mountImage()) {
      return Optional.of(disk);
    }
    isDone("umount", memory.toString());
    return Optional.empty();
  }

  private boolean format() throws IOException {
    Files.createDirectory(directory);
    try (FileChannel file =
        FileChannel.open(image, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.allocate(1), DISK_BYTES - 1);
    }
    // Without a journal of its own, whose writes would be refused as well and end it for good.
    return isDone("mkfs.ext4", "-q", "-F", "-O", "^has_journal", image.toString());
  }

  private boolean mountImage() {
    // Without dioread_lock some kernels let nobody read what was refused until the next mount.
    return isDone(
        "mount", "-o", "loop,errors=continue,dioread_lock", image.toString(), directory.toString());
  }

  Path directory() {
    return directory;
  }

  /** Takes nothing more for which it has no place yet. */
  void refuse() throws IOException {
    try (FileChannel ballast =
        FileChannel.open(
            memory.resolve("ballast"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      byte[] page = new byte[4096];
      while (true) {
        Channels.newOutputStream(ballast).write(page);
      }
    } catch (IOException e) {
      if (!e.getMessage().contains("No space left")) {
        throw e;
      }
    }
  }

  /** Takes all again. */
  void accept() throws IOException {
    Files.delete(memory.resolve("ballast"));
  }

  /** Has the system write all that it has in memory, as it does now and then, and tell nobody. */
  void write() {
    isDone("sync", "-f", directory.toString());
  }

  /** As a host that is started anew: what is read from now on is what the disk has. */
  void restart() {
    if (!isDone("umount", directory.toString()) || !mountImage()) {
      throw new IllegalStateException(directory + " cannot be mounted again");
    }
  }

  @Override
  public void close() {
    // Lazily: a test that failed may have files open.
    if (!isDone("umount", "-l", directory.toString())
        || !isDone("umount", "-l", memory.toString())) {
      throw new IllegalStateException(memory + " cannot be unmounted");
    }
  }

  private static boolean isDone(String... command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      return process.waitFor(30, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException e) {
      return false; // there is no such command
    } catch (InterruptedException e) {
      throw new UncheckedIOException(new IOException("interrupted", e));
    }
  }
}
