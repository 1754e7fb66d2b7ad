package io.hotpair.engine.lab.drill;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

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
        isDone("mount", "-t", "tmpfs", "-o", "size=" + bytes, "hotpair-test", directory.toString());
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
    if (!isDone("umount", directory.toString())) {
      throw new IllegalStateException(directory + " cannot be unmounted");
    }
  }

  private static boolean isDone(String... command) {
    try {
      Process process =
          new ProcessBuilder(List.of(command))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException e) {
      return false; // The command is not installed.
    } catch (InterruptedException e) {
      throw new UncheckedIOException(new IOException("interrupted", e));
    }
  }
}
