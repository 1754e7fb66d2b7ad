package io.hotpair.engine.internal.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.NavigableMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DigestFileTest {
  @TempDir private Path directory;

  @Test
  void shouldStayBoundedAndKeepDigestsOfAllAges() {
    DigestFile file = new DigestFile(directory);
    long last = 3L * DigestFile.MAX_ENTRIES;
    for (long sequence = 1; sequence <= last; sequence++) {
      file.append(sequence, -sequence);
    }

    NavigableMap<Long, Long> digests = DigestFile.read(directory);
    assertTrue(digests.size() <= DigestFile.MAX_ENTRIES);
    digests.forEach((sequence, digest) -> assertEquals(-sequence, digest));
    for (long sequence = 1; sequence <= last; sequence++) {
      assertTrue(digests.ceilingKey(sequence) - sequence < 16);
    }
  }

  @Test
  void shouldOverwriteATornEntry() throws IOException {
    DigestFile file = new DigestFile(directory);
    file.append(1, 10);
    Files.write(directory.resolve("DIGESTS"), new byte[5], StandardOpenOption.APPEND);

    file.append(2, 20);

    assertEquals(Map.of(1L, 10L, 2L, 20L), DigestFile.read(directory));
  }
}
