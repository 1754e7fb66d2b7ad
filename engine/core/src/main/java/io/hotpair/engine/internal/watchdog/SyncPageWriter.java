package io.hotpair.engine.internal.watchdog;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes whole pages synchronously to a preallocated file. Not thread-safe.
 *
 * <p>Writes bypass the page cache (O_DIRECT with O_DSYNC) if the file system allows it. Such a
 * write takes tens of microseconds. An fsync through the page cache would take milliseconds,
 * because it waits for all other writeback on the host, and that would delay a failover.
 */
final class SyncPageWriter implements AutoCloseable {
  private final FileChannel channel;
  private final ByteBuffer page;

  /** Opens the file. The page length must be a power of two. */
  SyncPageWriter(Path file, int pageLength) throws IOException {
    page = ByteBuffer.allocateDirect(2 * pageLength).alignedSlice(pageLength).slice(0, pageLength);
    channel = openChannel(file, pageLength);
  }

  private static FileChannel openChannel(Path file, int pageLength) throws IOException {
    if (canBeDirect(file, pageLength)) {
      try {
        return FileChannel.open(
            file, StandardOpenOption.WRITE, StandardOpenOption.DSYNC, ExtendedOpenOption.DIRECT);
      } catch (IOException | UnsupportedOperationException e) {
        // Some file systems reject O_DIRECT. Fall back to the page cache.
      }
    }
    return FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
  }

  private static boolean canBeDirect(Path file, int pageLength) throws IOException {
    try {
      return pageLength % Files.getFileStore(file).getBlockSize() == 0;
    } catch (UnsupportedOperationException e) {
      return false;
    }
  }

  /**
   * Writes a whole page, which is durable when this method returns. The offset must be a multiple
   * of the page length.
   *
   * @throws IOException if the write fails; the page's content is then undefined
   */
  void write(ByteBuffer bytes, long offset) throws IOException {
    page.clear();
    page.put(bytes.duplicate().clear());
    page.flip();
    if (channel.write(page, offset) != page.limit()) {
      throw new IOException("only part of a page was written at " + offset);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
