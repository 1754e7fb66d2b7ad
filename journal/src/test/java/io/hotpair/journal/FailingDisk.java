package io.hotpair.journal;

import static io.hotpair.testing.Program.succeeds;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A disk that fails writes to new blocks on demand. It is a file system in a sparse file on a
 * tmpfs, and writes fail while the tmpfs is full. As with a real disk, the kernel reports the
 * failure once, and keeps the page cached as if it had been written.
 */
public final class FailingDisk implements AutoCloseable {
  private static final long MEMORY_BYTES = 48 << 20;
  private static final long DISK_BYTES = 512 << 20;

  private final Path memory;
  private final Path image;
  private final Path directory;

  private FailingDisk(Path memory) {
    this.memory = memory;
    image = memory.resolve("image");
    directory = memory.resolve("disk");
  }

  /** Mounts a disk. Returns empty if that is not possible, because it requires Linux and root. */
  public static Optional<FailingDisk> mount(Path memory) throws IOException {
    Files.createDirectories(memory);
    if (!succeeds(
        "mount", "-t", "tmpfs", "-o", "huge=never,size=" + MEMORY_BYTES, "test", memory)) {
      return Optional.empty();
    }
    FailingDisk disk = new FailingDisk(memory);
    if (disk.format() && disk.mountImage()) {
      return Optional.of(disk);
    }
    succeeds("umount", memory);
    return Optional.empty();
  }

  private boolean format() throws IOException {
    Files.createDirectory(directory);
    try (FileChannel file =
        FileChannel.open(image, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.allocate(1), DISK_BYTES - 1);
    }
    // Disable the ext4 journal. Its writes would fail too, and break the file system permanently.
    return succeeds("mkfs.ext4", "-q", "-F", "-O", "^has_journal", image);
  }

  private boolean mountImage() {
    // Without dioread_lock, some kernels fail reads of the affected range until the next mount.
    return succeeds("mount", "-o", "loop,errors=continue,dioread_lock", image, directory);
  }

  public Path directory() {
    return directory;
  }

  /** Starts failing writes to unallocated blocks. */
  public void refuse() throws IOException {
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

  /** Stops failing writes. */
  public void accept() throws IOException {
    Files.delete(memory.resolve("ballast"));
  }

  /**
   * Triggers writeback of all dirty pages and ignores errors, as the kernel's periodic writeback
   * does.
   */
  public void write() {
    succeeds("sync", "-f", directory);
  }

  /** Simulates a reboot, so that later reads return what the disk holds. */
  public void restart() {
    if (!succeeds("umount", directory) || !mountImage()) {
      throw new IllegalStateException(directory + " cannot be mounted again");
    }
  }

  @Override
  public void close() {
    // Unmount lazily, because a failed test may have left files open.
    if (!succeeds("umount", "-l", directory) || !succeeds("umount", "-l", memory)) {
      throw new IllegalStateException(memory + " cannot be unmounted");
    }
  }
}
