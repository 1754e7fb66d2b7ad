package io.hotpair.journal.segment;

import static io.hotpair.journal.JournalFixture.BLOCK_BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalFiles;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.disk.FileMapping;
import io.hotpair.journal.record.BatchWriter;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.scan.JournalScan;
import io.hotpair.journal.writer.ChronicleJournal;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads journals of which only some pages, or not the whole length, have reached the disk. */
class PowerFailureTest {
  private static final int PAGE = 4096;

  @TempDir private Path directory;
  private final JournalFixture fixture = new JournalFixture();

  @Test
  @Tag("slow")
  void shouldSeekEverySurvivingRecordOfAFileThatIsShorterThanItsIndex() throws IOException {
    Path original = directory.resolve("original");
    try (ChronicleJournal journal = JournalFixture.open(original)) {
      journal.maintain();
      fixture.append(journal, 1, 10);
      while (journal.lastSequence() < 60_000) {
        appendBatch(journal);
      }
    }
    Random random = new Random(1);
    for (int round = 0; round < 24; round++) {
      Path copy = JournalFiles.copy(original, directory.resolve("copy-" + round));
      Path segment = forgetFsyncs(copy).get(0);
      int length = (1 + round % 4) * BLOCK_BYTES + SegmentQueues.overlapBytes(BLOCK_BYTES);
      try (var file = new RandomAccessFile(SegmentQueues.dataFile(segment).toFile(), "rw")) {
        assertTrue(file.length() > length);
        file.setLength(length);
      }
      for (int hole = 0; hole < round / 4; hole++) {
        JournalFiles.zero(segment, (long) random.nextInt(20, length / PAGE) * PAGE, PAGE);
      }

      long last = scan(copy);
      assertTrue(last > 100);
      try (JournalCursor cursor = JournalReader.open(copy).cursor(last)) {
        assertEquals(1, JournalFixture.readEpochs(cursor).size());
      }
      try (ChronicleJournal journal = JournalFixture.open(copy);
          JournalCursor cursor = journal.cursor(1)) {
        assertEquals(last, JournalFixture.readEpochs(cursor).size());
        for (long sequence = last; sequence > 0; sequence -= random.nextInt(500)) {
          cursor.seek(sequence);
          assertTrue(cursor.next());
          assertEquals(sequence, cursor.fields().sequence());
        }
      }
      assertEquals(last, JournalReader.open(copy).lastSequence());
    }
  }

  @Test
  @Tag("slow")
  void shouldSeekTheRecordBeforeALostLeafOfTheIndex() throws IOException {
    int last = SegmentQueues.INDEX_SLOTS * SegmentQueues.INDEX_SPACING + 1;
    try (ChronicleJournal journal =
        ChronicleJournal.open(JournalFixture.context(directory).blockBytes(64 << 20))) {
      fixture.append(journal, 1, 0, last + 10);
    }
    Path segment = forgetFsyncs(directory).get(0);
    // Chronicle writes a leaf after the first entry that the leaf points to.
    JournalFiles.zero(segment, JournalFiles.positionOf(segment, last + 1), PAGE);

    try (JournalCursor cursor = JournalReader.open(directory).cursor(last)) {
      assertEquals(1, JournalFixture.readEpochs(cursor).size());
    }
  }

  @Test
  void shouldUnderstandTheLayoutOfChroniclesIndex() throws IOException {
    try (ChronicleJournal journal = JournalFixture.open(directory)) {
      fixture.append(journal, 1, 10, 3_000);
    }
    Path segment = JournalFiles.segments(directory).get(0);
    JournalFiles.flip(segment, 2_049, 40); // the index points to this record
    // Only the index leads past this hole.
    JournalFiles.zero(segment, JournalFiles.positionOf(segment, 10), PAGE);

    try (SegmentTailer tailer = SegmentTailer.open(segment, 1)) {
      for (long sequence : new long[] {1_025, 2_050, 3_000}) {
        assertTrue(tailer.seek(sequence));
        assertEquals(RecordCheck.OK, tailer.next());
        assertEquals(sequence, tailer.current().sequence());
      }
      assertFalse(tailer.seek(3_001));
    }
    try (var file = new RandomAccessFile(SegmentQueues.dataFile(segment).toFile(), "r");
        FileMapping mapping = FileMapping.of(file)) {
      assertEquals(MappedEntries.NONE, new MappedEntries(mapping).indexed(3), "an unused slot");
    }
    assertFalse(Files.readString(Path.of("/proc/self/maps")).contains(segment.toString()));
  }

  @ParameterizedTest
  @CsvSource({"'', -1", "00000040, 4", "0400000001020304, 8", "0500000001020304, -1"})
  void shouldFindAnEntryOnlyIfItEndsInTheFile(String content, long end) throws IOException {
    Path data = Files.write(directory.resolve("data"), HexFormat.of().parseHex(content));
    try (RandomAccessFile file = new RandomAccessFile(data.toFile(), "r");
        FileMapping mapping = FileMapping.of(file)) {
      assertEquals(end, new MappedEntries(mapping).endOf(0));
    }
  }

  @Test
  void shouldEndAScanInAnEarlierSegmentUnlessALaterOneWasFsynced() throws IOException {
    try (ChronicleJournal journal =
        ChronicleJournal.open(JournalFixture.context(directory).segmentMaxRecords(10))) {
      fixture.append(journal, 1, 10, 15);
    }
    List<Path> segments = forgetFsyncs(directory);
    JournalFiles.zero(segments.get(0), JournalFiles.positionOf(segments.get(0), 8), PAGE);

    assertEquals(7, JournalReader.open(directory).lastSequence());
    assertEquals(7, scan(directory));

    try (ForcedMark mark = ForcedMark.open(segments.get(1))) {
      mark.raise(11);
    }
    assertTrue(assertThrows(JournalException.class, () -> scan(directory)).isCorruption());
  }

  private void appendBatch(ChronicleJournal journal) {
    BatchWriter batch = new BatchWriter();
    for (int i = 1; i <= 10; i++) {
      int length = fixture.encode(1, journal.lastSequence() + i, 21);
      assertTrue(batch.add(new RecordFlyweight().wrap(fixture.buffer(), 0, length)));
    }
    journal.append(batch);
  }

  private static List<Path> forgetFsyncs(Path journal) throws IOException {
    JournalFiles.pretendRestartOfHost(journal);
    for (Path segment : JournalFiles.segments(journal)) {
      ForcedMark.create(segment);
    }
    return JournalFiles.segments(journal);
  }

  private static long scan(Path journal) {
    long count = 0;
    try (JournalScan scan = JournalScan.open(journal)) {
      while (scan.next()) {
        count++;
      }
    }
    return count;
  }
}
