package io.hotpair.engine.internal.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.snapshot.WatchedDisk;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.StoredDigest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DigestFileTest {
  private static final int MAX_ENTRIES = 256;

  @TempDir private Path directory;
  private DigestFile file;
  private Path path;

  @BeforeEach
  void create() {
    Capacities capacities = Capacities.PRODUCTION.with(Capacity.STORED_DIGESTS, MAX_ENTRIES);
    file = new DigestFile(new WatchedDisk(), directory, capacities.get(Capacity.STORED_DIGESTS));
    path = directory.resolve("DIGESTS");
  }

  private static StoredDigest digestOf(long sequence) {
    return new StoredDigest(sequence, -sequence, 3, 77);
  }

  @Test
  void shouldStayBoundedAndKeepDigestsOfAllAges() throws IOException {
    long last = 3L * MAX_ENTRIES;
    for (long sequence = 1; sequence <= last; sequence++) {
      file.append(digestOf(sequence));
    }

    NavigableMap<Long, Long> digests = DigestFile.read(directory);
    assertTrue(digests.size() <= MAX_ENTRIES);
    file.entries().forEach(entry -> assertEquals(digestOf(entry.sequence()), entry));
    for (long sequence = 1; sequence <= last; sequence++) {
      long distance = digests.ceilingKey(sequence) - sequence;
      assertTrue(distance < (sequence > last - MAX_ENTRIES / 8 ? 1 : 16));
    }
  }

  @Test
  void shouldOverwriteATornEntry() throws IOException {
    file.append(digestOf(1));
    Files.write(path, new byte[5], StandardOpenOption.APPEND);

    file.append(digestOf(2));

    assertEquals(List.of(digestOf(1), digestOf(2)), file.entries());
  }

  @Test
  void shouldWriteAndContinueTheFormatOfEarlierReleases() throws IOException {
    file.append(StoredDigest.ofUnknownHistory(1, 10));
    ByteBuffer released = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN);
    assertEquals(released.putLong(1).putLong(10).flip(), ByteBuffer.wrap(Files.readAllBytes(path)));

    file.append(digestOf(2));

    assertEquals(List.of(StoredDigest.ofUnknownHistory(1, 10), digestOf(2)), file.entries());
    assertEquals(Map.of(1L, 10L, 2L, -2L), DigestFile.read(directory));
  }

  @Test
  void shouldLoseOnlyTheEntryWithAFlippedBit() throws IOException {
    List<StoredDigest> stored = List.of(digestOf(1), digestOf(2), digestOf(3));
    for (StoredDigest digest : stored) {
      file.append(digest);
    }
    byte[] intact = Files.readAllBytes(path);

    for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
      byte[] damaged = intact.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      Files.write(path, damaged);

      List<StoredDigest> expected = new ArrayList<>(stored);
      expected.remove(bit / Byte.SIZE / (intact.length / stored.size()));
      assertEquals(expected, file.entries().stream().filter(StoredDigest::hasHistory).toList());
    }
  }

  @Test
  void shouldThinOnlyAFullFileAndKeepTheFirstDigestOfARecord() throws IOException {
    int older = MAX_ENTRIES - MAX_ENTRIES / 8;
    for (long sequence = 1; sequence < older; sequence++) {
      file.append(digestOf(sequence));
    }
    file.append(new StoredDigest(1_000, 5, 3, 77));
    for (int i = 0; i < MAX_ENTRIES - older; i++) {
      file.append(digestOf(1_000 + i));
    }
    assertEquals(MAX_ENTRIES, file.entries().size());

    file.append(digestOf(2_000));

    assertTrue(file.entries().contains(digestOf(2_000)));
    assertEquals(5, DigestFile.read(directory).get(1_000L));
  }

  @Test
  void shouldPassOverZerosThatAPowerFailureHasLeft() throws IOException {
    Files.write(path, new byte[32]);

    file.append(StoredDigest.ofUnknownHistory(1, 10));

    assertEquals(List.of(StoredDigest.ofUnknownHistory(1, 10)), file.entries());
  }
}
