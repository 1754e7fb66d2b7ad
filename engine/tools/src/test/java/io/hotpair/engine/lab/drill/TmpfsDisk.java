package io.hotpair.engine.lab.drill;

import static io.hotpair.testing.Program.succeeds;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** A small tmpfs mounted on a directory, which a test can safely fill. */
final class TmpfsDisk implements AutoCloseable {
  private static final int BLOCK_BYTES = 1 << 20;

  private final Path directory;
  private final Path ballast;

  private TmpfsDisk(Path directory) {
    this.directory = directory;
    ballast = directory.resolve("BALLAST");
  }

  /** Mounts a tmpfs. The result is empty unless the test runs as root on Linux. */
  static Optional<TmpfsDisk> mount(Path directory, long bytes) throws IOException {
    Files.createDirectories(directory);
    boolean isMounted =
        succeeds("mount", "-t", "tmpfs", "-o", "size=" + bytes, "hotpair-test", directory);
    return isMounted ? Optional.of(new TmpfsDisk(directory)) : Optional.empty();
  }

  /** Fills the disk until at most {@code freeBytes} are free. */
  void fillUpTo(long freeBytes) throws IOException {
    ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
    try (FileChannel file =
        FileChannel.open(ballast, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (Files.getFileStore(directory).getUsableSpace() > freeBytes) {
        file.write(block.clear());
      }
    }
  }

  /** Frees the space that {@link #fillUpTo} used. */
  void makeRoom() throws IOException {
    Files.delete(ballast);
  }

  @Override
  public void close() {
    if (!succeeds("umount", directory)) {
      throw new IllegalStateException(directory + " cannot be unmounted");
    }
  }
}
