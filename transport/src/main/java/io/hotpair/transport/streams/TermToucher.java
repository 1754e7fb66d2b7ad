package io.hotpair.transport.streams;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.agrona.BufferUtil;

/**
 * Allocates the pages of a stream's sparse terms, in steps on the Aeron client's thread. The duty
 * thread would otherwise wait for a new page every few dozen records.
 *
 * <p>Aeron's own option, {@code sparse=false}, would allocate them all at once in the driver. That
 * would stall a serving node whenever its peer restarts.
 */
final class TermToucher implements BooleanSupplier {
  private static final int STEP_BYTES = 256 << 10;

  /** Reading a page that cannot be allocated would raise SIGBUS, so this much must be free. */
  private static final long MIN_FREE_BYTES = 64 << 20;

  private final Path file;
  private long position;

  TermToucher(Path file) {
    this.file = file;
  }

  static void start(MediaDriverLauncher driver, ExclusivePublication publication) {
    start(driver, "publications", publication.originalRegistrationId());
  }

  static void start(MediaDriverLauncher driver, Image image) {
    start(driver, "images", image.correlationId());
  }

  /** Only a serving node's own driver has a budget, in which these pages are already reserved. */
  private static void start(MediaDriverLauncher driver, String kind, long id) {
    if (driver.budget() != null) {
      driver.submit(new TermToucher(Path.of(driver.directory(), kind, id + ".logbuffer")));
    }
  }

  /** Takes the next step, and returns true after the last one. */
  @Override
  public boolean getAsBoolean() {
    try (FileChannel channel = FileChannel.open(file)) {
      long length = Math.min(STEP_BYTES, channel.size() - position);
      if (length <= 0 || file.toFile().getUsableSpace() < MIN_FREE_BYTES) {
        return true;
      }
      MappedByteBuffer pages = channel.map(FileChannel.MapMode.READ_ONLY, position, length);
      BufferUtil.free(pages.load()); // in shared memory, a read allocates the page
      position += length;
      return false;
    } catch (IOException e) {
      return true; // the stream has been closed, or is only slower at first
    }
  }
}
