package io.hotpair.journal.disk;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import net.openhft.chronicle.core.OS;

/**
 * A read-only mapping of a whole file. It outlives the file's name and descriptor. Close it once.
 */
public record FileMapping(long address, long length) implements AutoCloseable {
  static {
    ChronicleStart.ensure();
  }

  /** Unlike {@link FileChannel#map}, this maps over 2 GiB, and an interrupt closes nothing. */
  public static FileMapping of(RandomAccessFile file) throws IOException {
    long length = file.length();
    return new FileMapping(
        length == 0 ? 0 : OS.map(file.getChannel(), FileChannel.MapMode.READ_ONLY, 0, length),
        length);
  }

  @Override
  public void close() {
    try {
      if (length > 0) {
        OS.unmap(address, length);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
