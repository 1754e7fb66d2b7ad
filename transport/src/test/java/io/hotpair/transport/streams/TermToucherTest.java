package io.hotpair.transport.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TermToucherTest {
  private static final int LENGTH = 3 << 20;

  @Test
  void shouldAllocateEveryPageInStepsAndChangeNothing() throws IOException {
    Path file = Files.createTempFile(Path.of("/dev/shm"), "terms", "");
    try (RandomAccessFile terms = new RandomAccessFile(file.toFile(), "rw")) {
      terms.setLength(LENGTH);
      terms.write(7);
      var pages = terms.getChannel().map(FileChannel.MapMode.READ_ONLY, 0, LENGTH);
      TermToucher toucher = new TermToucher(file);

      assertFalse(toucher.getAsBoolean());
      assertFalse(pages.isLoaded());
      for (int steps = 1; !toucher.getAsBoolean(); steps++) {
        assertTrue(steps < 100);
      }

      assertTrue(pages.isLoaded());
      assertEquals(7, pages.get(0));
    } finally {
      Files.delete(file);
    }
  }

  @Test
  void shouldEndIfTheStreamIsGone(@TempDir Path directory) {
    assertTrue(new TermToucher(directory.resolve("1.logbuffer")).getAsBoolean());
  }
}
