package io.hotpair.journal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalFiles;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.writer.ChronicleJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rolls to spare segments, and the fsyncs that are deferred to the maintenance thread. */
class JournalRollTest {
  @TempDir Path temp;
  private final JournalFixture fixture = new JournalFixture();

  private ChronicleJournal open(Path directory) {
    return ChronicleJournal.open(JournalFixture.context(directory).segmentMaxRecords(100));
  }

  private static void zeroFrom(Path segment, long sequence) throws IOException {
    long position = JournalFiles.positionOf(segment, sequence);
    long end = Files.size(SegmentQueues.dataFile(segment));
    JournalFiles.zero(segment, position, (int) (end - position));
  }

  @Test
  void shouldRollToTheSpareSegmentAndDeferTheFsync() throws IOException {
    Path directory = temp.resolve("node");
    try (ChronicleJournal journal = open(directory)) {
      assertFalse(Files.exists(directory.resolve("segments/.tmp-spare")));
      fixture.append(journal, 1, 10, 40);
      journal.maintain();
      assertTrue(Files.exists(directory.resolve("segments/.tmp-spare")), "for a cut, from now on");
      fixture.append(journal, 1, 10, 40);
      journal.maintain();
      assertTrue(Files.exists(directory.resolve("segments/.tmp-spare")));
      fixture.append(journal, 1, 10, 50);
      assertFalse(Files.exists(directory.resolve("segments/.tmp-spare")));
      List<Path> segments = JournalFiles.segments(directory);
      assertEquals(2, segments.size());
      assertEquals(0, ForcedMark.read(segments.get(0)));
      journal.force();
      assertEquals(100, ForcedMark.read(segments.get(0)));
      assertEquals(130, ForcedMark.read(segments.get(1)));
      assertEquals(130, JournalFixture.readEpochs(journal).size());
    }
  }

  @Test
  void shouldReplaceTheSpareAfterAnEpochChangeOrTruncation() throws IOException {
    Path directory = temp.resolve("node");
    try (ChronicleJournal journal = open(directory)) {
      fixture.append(journal, 1, 10, 80);
      journal.maintain();
      fixture.append(journal, 2, 10, 40);
      fixture.append(journal, 2, 10, 60);
      journal.maintain();
      journal.cut(170);
      fixture.append(journal, 3, 10, 300);
      assertEquals(470, JournalFixture.readEpochs(journal).size());
    }
    try (ChronicleJournal journal = open(directory)) {
      assertEquals(470, JournalFixture.readEpochs(journal).size());
      assertEquals(80, journal.epochs().endOf(1));
      assertEquals(170, journal.epochs().endOf(2));
    }
  }

  @Test
  void shouldKeepEveryRecordIfTheProcessDiesBeforeTheDeferredFsync() throws IOException {
    Path directory = temp.resolve("node");
    Path image;
    try (ChronicleJournal journal = open(directory)) {
      fixture.append(journal, 1, 10, 80);
      journal.maintain();
      fixture.append(journal, 1, 10, 50);
      image = JournalFiles.copy(directory, temp.resolve("image"));
    }
    try (ChronicleJournal journal = open(image)) {
      assertEquals(130, journal.lastSequence());
      assertEquals(100, ForcedMark.read(JournalFiles.segments(image).get(0)));
    }
  }

  @Test
  void shouldDiscardUnsyncedRecordsIfPowerFailsBetweenRollAndFsync() throws IOException {
    Path directory = temp.resolve("node");
    Path image;
    try (ChronicleJournal journal = open(directory)) {
      fixture.append(journal, 1, 10, 80);
      journal.maintain();
      fixture.append(journal, 1, 10, 50);
      image = JournalFiles.copy(directory, temp.resolve("image"));
    }
    Path first = JournalFiles.segments(image).get(0);
    zeroFrom(first, 91);
    assertThrows(JournalException.class, () -> open(image), "the host was not restarted");
    JournalFiles.pretendRestartOfHost(image);
    try (ChronicleJournal journal = open(image)) {
      assertTrue(journal.gaveUpRecords());
      assertEquals(90, journal.lastSequence());
      fixture.append(journal, 2, 10, 30);
    }
    try (ChronicleJournal journal = open(image)) {
      assertEquals(120, JournalFixture.readEpochs(journal).size());
    }
  }

  @Test
  void shouldNeverDiscardFsyncedRecordsIfAnOlderSegmentIsDamaged() throws IOException {
    Path directory = temp.resolve("node");
    try (ChronicleJournal journal = open(directory)) {
      fixture.append(journal, 1, 10, 80);
      journal.maintain();
      fixture.append(journal, 1, 10, 50);
    }
    Path first = JournalFiles.segments(directory).get(0);
    zeroFrom(first, 91);
    Files.write(first.resolve(ForcedMark.FILE_NAME), new byte[Long.BYTES]);
    JournalFiles.pretendRestartOfHost(directory);
    String message = assertThrows(JournalException.class, () -> open(directory)).getMessage();
    assertTrue(message.contains("record 91 "), message);
  }

  @Test
  void shouldNeitherFsyncNorRemoveOnTheTruncatingThread() throws IOException {
    Path directory = temp.resolve("node");
    try (ChronicleJournal journal = open(directory)) {
      fixture.append(journal, 1, 10, 80);
      journal.maintain();
      fixture.append(journal, 1, 10, 70);
      journal.maintain();
      fixture.append(journal, 1, 10, 10);
      journal.cut(60);
      fixture.append(journal, 2, 10, 5);
      List<Path> segments = JournalFiles.segments(directory);
      assertEquals(3, segments.size(), "the one from 101 on holds nothing, but is there");
      assertFalse(Files.exists(directory.resolve("segments/.tmp-spare")), "it was taken");
      assertEquals(0, ForcedMark.read(segments.get(2)));
      assertEquals(65, JournalFixture.readEpochs(journal).size());
      journal.maintain();
      segments = JournalFiles.segments(directory);
      assertEquals(2, segments.size());
      assertTrue(ForcedMark.read(segments.get(0)) >= 60);
      assertEquals(65, JournalFixture.readEpochs(journal).size());
    }
    try (ChronicleJournal journal = open(directory)) {
      assertEquals(65, JournalFixture.readEpochs(journal).size());
      assertEquals(60, journal.epochs().endOf(1));
    }
  }

  @Test
  void shouldFsyncATruncationBeforeLaterRecords() throws IOException {
    Path directory = temp.resolve("node");
    try (ChronicleJournal journal = open(directory)) {
      fixture.append(journal, 1, 10, 80);
      journal.cut(50);
      fixture.append(journal, 2, 10, 5);
      assertEquals(0, ForcedMark.read(JournalFiles.segments(directory).get(0)));
      journal.forceUpTo(52);
      assertEquals(50, ForcedMark.read(JournalFiles.segments(directory).get(0)));
      assertEquals(52, ForcedMark.read(JournalFiles.segments(directory).get(1)));
    }
  }

  @Test
  void shouldFsyncTheRecordsThatReplaceTruncatedOnes() throws IOException {
    Path directory = temp.resolve("node");
    try (ChronicleJournal journal = open(directory)) {
      fixture.append(journal, 1, 10, 80);
      journal.cut(50);
      fixture.append(journal, 2, 10, 2);
      Path last = JournalFiles.segments(directory).get(1);

      journal.forceUpTo(80);
      assertEquals(52, ForcedMark.read(last));

      fixture.append(journal, 2, 10, 3);
      journal.forceUpTo(55);
      assertEquals(55, ForcedMark.read(last));
    }
  }

  @Test
  void shouldKeepATruncationIfTheProcessDiesRightAfterIt() throws IOException {
    Path directory = temp.resolve("node");
    Path image;
    try (ChronicleJournal journal = open(directory)) {
      fixture.append(journal, 1, 10, 80);
      journal.maintain();
      fixture.append(journal, 1, 10, 90);
      journal.cut(30);
      fixture.append(journal, 2, 10, 5);
      journal.cut(20);
      fixture.append(journal, 3, 10, 7);
      image = JournalFiles.copy(directory, temp.resolve("image"));
    }
    try (ChronicleJournal journal = open(image)) {
      assertEquals(27, JournalFixture.readEpochs(journal).size());
      assertEquals(20, journal.epochs().endOf(1));
    }
  }

  @Test
  void shouldDiscardUnsyncedRecordsIfPowerFailsBetweenTruncationAndFsync() throws IOException {
    Path directory = temp.resolve("node");
    Path image;
    try (ChronicleJournal journal = open(directory)) {
      fixture.append(journal, 1, 10, 80);
      journal.maintain();
      journal.cut(70);
      fixture.append(journal, 2, 10, 5);
      image = JournalFiles.copy(directory, temp.resolve("image"));
    }
    zeroFrom(JournalFiles.segments(image).get(0), 61);
    JournalFiles.pretendRestartOfHost(image);
    try (ChronicleJournal journal = open(image)) {
      assertTrue(journal.gaveUpRecords());
      assertEquals(60, journal.lastSequence());
    }
  }

  @Test
  void shouldCreateNoSpareInAnEmptyJournal() throws IOException {
    Path directory = temp.resolve("node");
    try (ChronicleJournal journal = open(directory)) {
      journal.maintain();
      fixture.append(journal, 1, 10, 1);
      journal.maintain();
      journal.cut(0);
      journal.maintain();
      fixture.append(journal, 2, 10, 120);
      assertEquals(120, JournalFixture.readEpochs(journal).size());
    }
  }

  @Test
  void shouldNotReviveTruncatedRecordsWhenPruning() throws IOException {
    Path directory = temp.resolve("node");
    try (ChronicleJournal journal = open(directory)) {
      fixture.append(journal, 1, 10, 180);
      journal.cut(95);
      fixture.append(journal, 2, 10, 300);
      // The segments start at 1, 101 (superseded by the truncation), 96 and so on. Those that end
      // by 195 are pruned.
      journal.prune(195);
      assertEquals(196, journal.firstSequence());
      JournalReader reader = JournalReader.open(directory);
      assertEquals(196, reader.firstSequence());
      assertEquals(395, reader.lastSequence());
      try (JournalCursor cursor = reader.cursor(196)) {
        assertEquals(200, JournalFixture.readEpochs(cursor).size());
      }
    }
  }
}
