package io.hotpair.journal.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.NodeIdentity;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeletedSegmentsTest {
  @TempDir private Path parent;
  private Path directory;
  private ChronicleJournal journal;

  @BeforeEach
  void open() {
    directory = parent.resolve("node");
    journal = ChronicleJournal.open(context());
  }

  private ChronicleJournal.Context context() {
    return new ChronicleJournal.Context()
        .directory(directory)
        .clusterName("test")
        .nodeId(0)
        .blockBytes(1 << 18)
        .segmentMaxRecords(10)
        .minFreeBytes(0);
  }

  @AfterEach
  void close() {
    journal.close();
  }

  private void append(long epoch, int count) {
    new JournalFixture().append(journal, epoch, 8, count);
  }

  private void assertReopensWith(long first, long last) {
    journal.close();
    journal = ChronicleJournal.open(context());
    assertEquals(List.of(first, last), List.of(journal.firstSequence(), journal.lastSequence()));
    try (JournalCursor cursor = journal.cursor(first)) {
      for (long sequence = first; sequence <= last; sequence++) {
        assertTrue(cursor.next());
      }
    }
  }

  @Test
  void shouldKeepRecordsFromBeforeAndAfterEachDeletion() throws IOException {
    append(1, 25);
    journal.allowBatches();
    journal.storeSkips(new SkipTable(List.of(new SkipTable.Skip(1, 3))));
    for (int round = 0; round < 3; round++) {
      journal.maintain();
      assertFalse(journal.rewriteDeleted());
      TestFiles.delete(directory);
      append(1, 1);
      assertTrue(journal.rewriteDeleted());
      assertEquals(journal.lastSequence(), JournalReader.open(directory).lastSequence());
      assertThrows(JournalException.class, () -> ChronicleJournal.open(context()));
      append(1, 2);
      journal.rewriteDeleted();
    }
    assertReopensWith(1, 34);
    assertEquals(1, journal.skips().rows().size());
    assertEquals(2, journal.incarnation());
    assertTrue(NodeIdentity.isMarkedForBatches(directory));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "segments/.tmp-spare", "segments/.tmp-spare/metadata.cq4t"})
  void shouldRollAndKeepEveryRecordBetweenTwoChecks(String deleted) throws IOException {
    append(1, 9);
    journal.maintain();
    journal.rewriteDeleted();
    TestFiles.delete(directory.resolve(deleted));
    append(1, 3);
    TestFiles.delete(directory);
    append(1, 3);
    assertTrue(journal.rewriteDeleted());
    assertNull(journal.lostSegment());
    assertReopensWith(1, 15);
  }

  @Test
  void shouldSpendTheReserveOnlyBeforeItCloses() throws IOException {
    append(1, 25);
    journal.close();
    long reserve = directory.toFile().getUsableSpace() - (256 << 20);
    journal = ChronicleJournal.open(context().blockBytes(1 << 30).minFreeBytes(reserve));
    append(1, 11); // a full segment of a gigabyte, though sparse
    journal.rewriteDeleted();
    TestFiles.delete(directory);
    assertThrows(IOException.class, journal::rewriteDeleted);
    assertTrue(journal.rewriteDeletedFinally());
    assertReopensWith(1, 36);
  }

  @Test
  void shouldNotTakeADeletionForCorruption() throws IOException {
    append(1, 15);
    journal.rewriteDeleted();
    TestFiles.delete(directory);
    assertThrows(JournalException.class, () -> JournalFixture.readEpochs(journal));
    assertNull(journal.corruption());
    journal.rewriteDeleted();
    journal.rewriteDeleted();
    assertNull(journal.corruption());
    assertEquals(15, JournalFixture.readEpochs(journal).size());
  }

  @Test
  void shouldNotBringBackWhatItHasPrunedOrTruncated() throws IOException {
    append(1, 45);
    journal.rewriteDeleted();
    journal.prune(20);
    journal.cut(27);
    journal.maintain();
    assertFalse(journal.rewriteDeleted());
    TestFiles.delete(directory);
    assertTrue(journal.rewriteDeleted());
    assertReopensWith(21, 27);
  }

  @Test
  void shouldWriteAnOldSegmentAgainWithinFiveSeconds() throws IOException {
    assumeTrue(HeldSegments.limit() > 40, "needs more file descriptors");
    append(1, 400);
    journal.rewriteDeleted();
    TestFiles.delete(directory.resolve("segments/00000001-e0-s1"));
    for (int check = 0; check < 50; check++) {
      journal.rewriteDeleted();
    }
    assertReopensWith(1, 400);
  }

  @Test
  void shouldNameASegmentThatItDoesNotHold() throws IOException {
    append(1, 1);
    journal.close();
    journal = ChronicleJournal.open(context());
    append(1, 1);
    Path oldest = directory.resolve("segments/00000001-e0-s1");
    TestFiles.delete(oldest); // before the first check

    for (int check = 0; check < 100; check++) {
      assertFalse(journal.rewriteDeleted());
    }
    assertEquals(oldest, journal.lostSegment());
  }

  @Test
  void shouldLeaveADirectoryAloneThatAnotherJournalHasOpened() throws IOException {
    append(1, 5);
    journal.rewriteDeleted();
    TestFiles.delete(directory);
    try (ChronicleJournal other = ChronicleJournal.open(context())) {

      assertThrows(JournalException.class, journal::rewriteDeleted);
      assertEquals(0, other.lastSequence());
    }
  }
}
