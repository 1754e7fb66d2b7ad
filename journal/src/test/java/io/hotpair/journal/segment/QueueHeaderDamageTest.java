package io.hotpair.journal.segment;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Damage to the parts of a segment that no checksum covers. */
class QueueHeaderDamageTest {
  @TempDir Path directory;

  /** The headers are: empty, incomplete, too short, too long, and followed by a wrong field. */
  @ParameterizedTest
  @ValueSource(strings = {"00000000", "980000c0", "00000040", "98001040", "98000040b90678"})
  void shouldReadEveryRecordDespiteCorruptMetadata(String start) throws IOException {
    List<Path> files = writeTwoSegments("metadata.cq4t");
    Files.write(files.get(0), HexFormat.of().parseHex(start), StandardOpenOption.WRITE);

    assertEquals(List.of(1L, 1L, 1L), readEpochs());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldReadEveryRecordDespiteACorruptHeaderOfTheDataFile(int segment) throws IOException {
    Path file = writeTwoSegments(".cq4").get(segment);
    byte[] content = Files.readAllBytes(file);
    content[8] = 'x'; // within the field name "header"
    Files.write(file, content);

    assertEquals(List.of(1L, 1L, 1L), readEpochs());
  }

  @ParameterizedTest
  @CsvSource({"16, WRONG_LENGTH", "28, the segment ends before it"})
  void shouldNotReadAnEntryThatIsLongerThanAnyRecordOrTheFile(int bit, String cause)
      throws IOException {
    Path file = writeTwoSegments(".cq4").get(0);
    long position;
    try (ForcedPart part = new ForcedPart(file.getParent(), 1)) {
      position = part.positionOf(2);
    }
    byte[] content = Files.readAllBytes(file);
    content[(int) position + bit / 8] ^= (byte) (1 << (bit % 8)); // in the length word
    Files.write(file, content);

    assertFails(JournalException.class, this::readEpochs, "record 2 in", cause);
  }

  @Test
  void shouldReportAnEpochTableThatEndsAtTheWrongRecordAsDamage() throws IOException {
    Path file = writeTwoSegments("SEGMENT").get(1);
    Files.writeString(file, Files.readString(file).replace("last=2", "last=1"));

    assertFails(JournalException.class, this::readEpochs, "record 3 in", "epoch table");
  }

  /** Returns the file with the given suffix of each segment. */
  private List<Path> writeTwoSegments(String suffix) {
    try (Journal journal =
        ChronicleJournal.open(JournalFixture.context(directory).segmentMaxRecords(2))) {
      new JournalFixture().append(journal, 1, 8, 3);
      journal.force();
    }
    return TestFiles.walk(directory)
        .filter(file -> file.toString().matches(".*-s\\d+/[^/]*" + suffix))
        .sorted()
        .toList();
  }

  private List<Long> readEpochs() {
    try (JournalCursor cursor = JournalReader.open(directory).cursor(1)) {
      return JournalFixture.readEpochs(cursor);
    }
  }
}
