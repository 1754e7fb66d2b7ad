package io.hotpair.journal.segment;

import static io.hotpair.testing.TextAssertions.assertContains;
import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalFiles;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.writer.ChronicleJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests files that were modified to simulate a crash, a power failure or a bad disk. */
class JournalDamageTest {
  private static final int RECORDS = 500;

  private final JournalFixture fixture = new JournalFixture();

  @TempDir Path temp;

  /**
   * Returns a copy of an open journal, which is what a crashed process leaves in the page cache.
   */
  private Path crashed() throws IOException {
    Path live = temp.resolve("live");
    try (ChronicleJournal journal = JournalFixture.open(live)) {
      fixture.append(journal, 1, 100, RECORDS);
      return JournalFiles.copy(live, temp.resolve("image"));
    }
  }

  private static Path segment(Path directory) throws IOException {
    List<Path> segments = JournalFiles.segments(directory);
    return segments.get(segments.size() - 1);
  }

  private void assertHolds(Path directory, int records) {
    try (ChronicleJournal journal = JournalFixture.open(directory)) {
      assertEquals(records, journal.lastSequence());
      fixture.append(journal, 2, 100, 10);
      assertEquals(records + 10, JournalFixture.readEpochs(journal).size());
    }
    try (ChronicleJournal journal = JournalFixture.open(directory)) {
      assertEquals(records + 10, JournalFixture.readEpochs(journal).size());
    }
  }

  private static void assertDamaged(Path directory, Path segment, long sequence) {
    String message = assertFails(JournalException.class, () -> JournalFixture.open(directory));
    assertContains(message, "record " + sequence + " ", segment.getFileName().toString());
  }

  @Test
  void shouldHoldEveryRecordAfterAnAbruptEnd() throws IOException {
    assertHolds(crashed(), RECORDS);
  }

  @Test
  @Tag("slow")
  void shouldLeaveOutATornLastRecordWhereverItIsTorn() throws IOException {
    Path image = crashed();
    long last = JournalFiles.positionOf(segment(image), RECORDS);
    int entry = Integer.BYTES + RecordLayout.recordLength(100);
    for (int whole = 0; whole < entry - 1; whole += 13) {
      Path torn = temp.resolve("torn" + whole);
      JournalFiles.copy(image, torn);
      JournalFiles.zero(segment(torn), last + whole, entry - whole);
      assertHolds(torn, RECORDS - 1);
    }
  }

  @Test
  void shouldLeaveOutTheLastRecordWhenItsChecksumFails() throws IOException {
    Path image = crashed();
    JournalFiles.flip(segment(image), RECORDS, 100);
    assertHolds(image, RECORDS - 1);
  }

  @Test
  void shouldNameSegmentAndSequenceWhenARecordInTheMiddleIsDamaged() throws IOException {
    Path image = crashed();
    for (int offset : new int[] {0, 2, 3, 4, 10, 40, 100}) {
      JournalFiles.flip(segment(image), 123, offset);
      assertDamaged(image, segment(image), 123);
      JournalFiles.flip(segment(image), 123, offset);
    }
    JournalFiles.zero(segment(image), JournalFiles.positionOf(segment(image), 123), 1_000);
    assertDamaged(image, segment(image), 123);
  }

  @Test
  void shouldFindARecordAfterAHoleIfItsLengthBeginsWithAZero() throws IOException {
    int recordLength = 256;
    Path live = temp.resolve("live");
    Path image = temp.resolve("image");
    try (ChronicleJournal journal = JournalFixture.open(live)) {
      fixture.append(journal, 1, recordLength - RecordLayout.PAYLOAD_OFFSET, 10);
      JournalFiles.copy(live, image);
    }
    long ninth = JournalFiles.positionOf(segment(image), 9);
    JournalFiles.zero(segment(image), ninth, Integer.BYTES + recordLength);
    assertDamaged(image, segment(image), 9);
  }

  @Test
  void shouldAssumeNothingIsFsyncedIfTheMarkIsMissing() throws IOException {
    Path image = crashed();
    JournalFiles.flip(segment(image), RECORDS, 100);
    Files.delete(segment(image).resolve(ForcedMark.FILE_NAME));
    assertHolds(image, RECORDS - 1);
  }

  @Test
  void shouldReportAMarkFarBeyondTheIndexAsCorrupt() throws IOException {
    Path image = crashed();
    try (ForcedMark mark = ForcedMark.open(segment(image))) {
      mark.raise(Long.MAX_VALUE / 2);
    }
    assertTrue(
        assertThrows(JournalException.class, () -> JournalFixture.open(image)).isCorruption());
  }

  @Test
  void shouldNameSegmentAndSequenceWhenACursorMeetsDamage() throws IOException {
    Path image = crashed();
    JournalFixture.open(image).close();
    Path old = JournalFiles.segments(image).get(0);
    JournalFiles.flip(old, 200, 100);
    try (ChronicleJournal journal = JournalFixture.open(image);
        JournalCursor cursor = journal.cursor(1)) {
      JournalException e =
          assertThrows(JournalException.class, () -> JournalFixture.readEpochs(cursor));
      assertContains(e.getMessage(), "record 200 ", old.getFileName().toString());
      assertEquals(199, cursor.sequence());
    }
  }

  @Test
  void shouldDiscardRecordsAfterAHoleAfterAPowerFailure() throws IOException {
    Path image = crashed();
    JournalFiles.zero(segment(image), JournalFiles.positionOf(segment(image), 300), 4096);
    JournalFiles.pretendRestartOfHost(image);
    try (ChronicleJournal journal = JournalFixture.open(image)) {
      assertTrue(journal.gaveUpRecords());
      assertEquals(299, journal.lastSequence());
    }
    assertHolds(image, 299);
  }

  @Test
  void shouldNeverDiscardFsyncedRecordsAfterAPowerFailure() throws IOException {
    Path directory = temp.resolve("closed");
    try (ChronicleJournal journal = JournalFixture.open(directory)) {
      fixture.append(journal, 1, 100, RECORDS);
    }
    Path segment = segment(directory);
    JournalFiles.pretendRestartOfHost(directory);
    JournalFiles.flip(segment, RECORDS, 100);
    assertDamaged(directory, segment, RECORDS);
  }

  @Test
  void shouldIgnoreAnIncompleteTruncation() throws IOException {
    Path image = crashed();
    Path whole = temp.resolve("cut");
    JournalFiles.copy(image, whole);
    try (ChronicleJournal journal = JournalFixture.open(whole)) {
      journal.cut(100);
    }
    Path made = segment(whole);
    List<Path> files = DurableFiles.list(made);
    for (int step = 0; step <= files.size(); step++) {
      Path stopped = temp.resolve("stopped" + step);
      JournalFiles.copy(image, stopped);
      Path aside =
          Files.createDirectory(
              stopped.resolve("segments").resolve(".tmp-" + made.getFileName().toString()));
      for (Path file : files.subList(0, step)) {
        Files.copy(file, aside.resolve(file.getFileName().toString()));
      }
      assertHolds(stopped, RECORDS);
      assertFalse(Files.exists(aside));
    }
    assertHolds(whole, 100);
  }

  @Test
  void shouldHoldNothingOfASegmentThatWasHalfRemoved() throws IOException {
    Path image = crashed();
    try (ChronicleJournal journal = JournalFixture.open(image)) {
      journal.cut(100);
    }
    Path half = Files.createDirectory(image.resolve("segments").resolve("00000002-e1-s101"));
    Files.writeString(half.resolve("leftover"), "");
    assertHolds(image, 100);
    assertFalse(Files.exists(half));
  }

  @Test
  void shouldNameTheGapWhenAnOlderSegmentIsMissing() throws IOException {
    Path directory = temp.resolve("gap");
    ChronicleJournal.Context context = JournalFixture.context(directory).segmentMaxRecords(10);
    try (ChronicleJournal journal = ChronicleJournal.open(context)) {
      fixture.append(journal, 1, 10, 35);
    }
    List<Path> segments = JournalFiles.segments(directory);
    DurableFiles.deleteTree(segments.get(1));
    assertDamaged(directory, segments.get(0), 11);
  }

  @Test
  void shouldNameTheFileWhenItIsMissingOrBroken() throws IOException {
    Path image = crashed();
    Path node = image.resolve("NODE");
    String text = Files.readString(node);
    Files.delete(node);
    assertNames(image, "NODE");
    Files.writeString(node, "format=3\ncluster=test\nnode=1\n");
    assertNames(image, "format 3");
    Files.writeString(node, text);
    Files.writeString(image.resolve("INCARNATION"), "x");
    assertNames(image, "INCARNATION");
    Files.delete(image.resolve("INCARNATION"));
    Path header = segment(image).resolve("SEGMENT");
    Files.delete(header);
    assertNames(image, "SEGMENT");
  }

  private static void assertNames(Path directory, String part) {
    assertFails(JournalException.class, () -> JournalFixture.open(directory), part);
  }
}
