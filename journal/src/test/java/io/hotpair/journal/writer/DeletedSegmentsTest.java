package io.hotpair.journal.writer;

import static io.hotpair.testing.Program.succeeds;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.directory.DirectoryLock;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.Membership;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.segment.SegmentQueues;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.testing.TestFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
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

  /** Reads the files by their names, as a restart after a crash would. */
  private void assertOnDisk(long first, long last) {
    JournalReader reader = JournalReader.open(directory);
    assertEquals(List.of(first, last), List.of(reader.firstSequence(), reader.lastSequence()));
    try (JournalCursor cursor = reader.cursor(first)) {
      assertEquals(last - first + 1, JournalFixture.readEpochs(cursor).size());
    }
  }

  static List<String> deletions() {
    return List.of(
        ".*", "/segments.*", ".*\\.cq4", ".*\\.cq4t", ".*/(SEGMENT|FORCED)", ".*/00000002-.*");
  }

  /** Deletes the matching files and directories, as a cleaner would. */
  private void delete(String pattern) {
    delete(directory.toFile(), "", pattern);
  }

  private static void delete(File file, String name, String pattern) {
    for (File child : Objects.requireNonNullElse(file.listFiles(), new File[0])) {
      delete(child, name + "/" + child.getName(), pattern);
    }
    if (name.matches(pattern)) {
      file.delete();
    }
  }

  @Test
  void shouldKeepRecordsFromBeforeAndAfterEachDeletion() throws IOException {
    append(1, 25);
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
    assertTrue(Files.readString(directory.resolve("NODE")).startsWith("format=2\n"));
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

  /** The quiet node's case: no further check follows the records. */
  @ParameterizedTest
  @MethodSource("deletions")
  void shouldAppendOnlyToNamedFilesAfterARewrite(String pattern) throws IOException {
    append(1, 13);
    journal.maintain();
    for (int round = 0; round < 2; round++) {
      delete(pattern);
      assertTrue(journal.rewriteDeleted());
      append(1, 1);
      journal.force();
      assertOnDisk(1, 14 + round);
    }
    assertFalse(journal.rewriteDeleted());
    assertReopensWith(1, 15);
  }

  @ParameterizedTest
  @MethodSource("deletions")
  void shouldReadEveryRecordBeforeDuringAndAfterARewrite(String pattern) throws IOException {
    append(1, 15);
    try (JournalCursor early = journal.cursor(11)) {
      assertEquals(5, JournalFixture.readEpochs(early).size());
      delete(pattern);
      append(1, 2);
      assertEquals(17, JournalFixture.readEpochs(journal).size());
      assertTrue(journal.rewriteDeleted());
      append(1, 2);
      assertEquals(4, JournalFixture.readEpochs(early).size());
    }
    assertEquals(19, JournalFixture.readEpochs(journal).size());
    assertNull(journal.corruption());
  }

  @Test
  void shouldReadADeletedFileThatGrowsOnAnInterruptedThread() throws IOException {
    journal.close();
    journal = ChronicleJournal.open(context().segmentMaxRecords(1_000));
    delete("/segments/.*");
    try (JournalCursor cursor = journal.cursor(1)) {
      for (int round = 0; round < 10; round++) {
        new JournalFixture().append(journal, 1, 10_000, 10);
        Thread.currentThread().interrupt();
        try {
          assertEquals(10, JournalFixture.readEpochs(cursor).size());
        } finally {
          assertTrue(Thread.interrupted());
        }
      }
    }
    assertTrue(journal.rewriteDeleted());
    assertOnDisk(1, 100);
  }

  @Test
  void shouldAppendARecordAgainIfTheRewriteOvertakesIt() throws IOException {
    append(1, 5);
    delete("/segments/.*");
    JournalFixture fixture = new JournalFixture();
    int length = fixture.encode(1, 6, 8);
    AtomicBoolean isRewritten = new AtomicBoolean();
    UnsafeBuffer overtaken =
        new UnsafeBuffer(fixture.buffer().byteArray()) {
          /** The appender calls this once it has begun the entry. */
          @Override
          public byte[] byteArray() {
            if (!isRewritten.getAndSet(true)) {
              assertTrue(assertDoesNotThrow(journal::rewriteDeleted));
            }
            return super.byteArray();
          }
        };

    journal.append(overtaken, 0, length);

    assertTrue(isRewritten.get());
    assertOnDisk(1, 6);
  }

  @Test
  void shouldLeaveAnActiveFileThatWasReplacedByACopy() throws IOException {
    append(1, 5);
    Path data = SegmentQueues.dataFile(directory.resolve("segments/00000001-e0-s1"));
    Files.move(Files.copy(data, parent.resolve("copy")), data, StandardCopyOption.ATOMIC_MOVE);
    append(1, 1);
    assertTrue(journal.rewriteDeleted());
    append(1, 1);
    assertOnDisk(1, 7);
  }

  @Test
  void shouldKeepServingWhileNoSegmentCanBeCreated() throws IOException {
    append(1, 5);
    delete("/segments.*");
    Path obstacle = Files.createSymbolicLink(directory.resolve("segments"), parent.resolve("gone"));
    assertThrows(IOException.class, journal::rewriteDeleted);
    append(1, 1);
    assertEquals(6, JournalFixture.readEpochs(journal).size());
    Files.delete(obstacle);
    assertTrue(journal.rewriteDeleted());
    assertOnDisk(1, 6);
  }

  @Test
  void shouldNotReviveTruncatedRecordsIfTheTruncatingSegmentWasDeleted() throws IOException {
    append(1, 25);
    journal.cut(15);
    append(2, 2);
    delete("/segments/00000004.*");
    journal.maintain();
    assertTrue(journal.rewriteDeleted());
    journal.maintain();
    assertEquals(List.of(), new SegmentStore(directory).list().superseded());
    assertEquals(List.of(1L, 2L, 2L), JournalFixture.readEpochs(journal).subList(14, 17));
    append(2, 20);
    journal.prune(27);
    assertOnDisk(28, 37);
    assertEquals(List.of(), new SegmentStore(directory).list().superseded());
  }

  @ParameterizedTest
  @ValueSource(strings = {"/segments.*", ".*\\.cq4"})
  void shouldArchiveSegmentsThatWereDeletedBeforeTheyWerePruned(String pattern) throws IOException {
    journal.close();
    Path archive = parent.resolve("archive");
    journal = ChronicleJournal.open(context().archiveDirectory(archive));
    append(1, 25);
    delete(pattern);
    journal.prune(20);
    assertTrue(journal.rewriteDeleted());
    assertOnDisk(21, 25);
    try (JournalCursor cursor = JournalReader.open(archive).cursor(1)) {
      assertEquals(20, JournalFixture.readEpochs(cursor).size());
    }
  }

  @Test
  void shouldKeepEveryRecordWhileACleanerRacesWithAllThreads() throws Exception {
    AtomicBoolean isDone = new AtomicBoolean();
    ExecutorService threads = Executors.newCachedThreadPool();
    Future<?> rewriting =
        threads.submit(() -> {
          while (!isDone.get()) {
            try {
              journal.rewriteDeleted();
            } catch (IOException | UncheckedIOException | JournalException e) {
              // The cleaner has struck half-way. The next check starts over.
            }
            journal.maintain();
          }
        });
    try {
      for (int round = 0; round < 20; round++) {
        String pattern = deletions().get(1 + round % 3);
        Future<?> cleaning = threads.submit(() -> delete(pattern));
        append(1 + round, 4);
        journal.cut(journal.lastSequence() - round % 2);
        assertEquals(journal.lastSequence(), JournalFixture.readEpochs(journal).size());
        cleaning.get();
      }
    } finally {
      isDone.set(true);
      threads.shutdown();
      rewriting.get();
    }
    journal.rewriteDeleted();
    assertOnDisk(1, 70);
    assertNull(journal.corruption());
  }

  @Test
  void shouldWriteFilesAgainOnAnOverlayWhoseLayersAreOnTwoFileSystems() throws IOException {
    for (String name : List.of("lower", "upper", "work", "overlay")) {
      Files.createDirectory(parent.resolve(name));
    }
    Path lower = parent.resolve("lower");
    Path overlay = parent.resolve("overlay");
    String layers = "lowerdir=%1$s/lower,upperdir=%1$s/upper,workdir=%1$s/work,xino=off";
    assumeTrue(succeeds("mount", "-t", "tmpfs", "test", lower), "needs root");
    try {
      assumeTrue(
          succeeds("mount", "-t", "overlay", "-o", layers.formatted(parent), "test", overlay),
          "needs overlayfs");
      journal.close();
      directory = overlay.resolve("node");
      journal = ChronicleJournal.open(context());
      shouldAppendOnlyToNamedFilesAfterARewrite(".*\\.cq4");
    } finally {
      journal.close();
      succeeds("umount", "-l", overlay);
      succeeds("umount", "-l", lower);
    }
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
  void shouldCloseTheFilesOfPrunedAndTruncatedSegments() throws IOException {
    append(1, 45);
    delete("/segments/.*");
    assertTrue(journal.rewriteDeleted());
    journal.cut(25);
    journal.prune(20);
    journal.maintain();
    assertNoDeletedFileIsOpen();
  }

  private void assertNoDeletedFileIsOpen() throws IOException {
    for (File descriptor : new File("/proc/self/fd").listFiles()) {
      if (descriptor.exists() && descriptor.isFile()) {
        String file = Files.readSymbolicLink(descriptor.toPath()).toString();
        assertFalse(file.contains(parent.toString()) && file.endsWith("(deleted)"), file);
      }
    }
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

  @Test
  void shouldTakeADeletedOrReplacedLockAgainUntilItCloses() throws IOException {
    Path lock = directory.resolve(DirectoryLock.FILE_NAME);
    Files.delete(lock);
    assertTrue(journal.rewriteDeleted());
    assertFalse(journal.rewriteDeletedFinally());
    Path other = Files.createFile(parent.resolve("other"));
    Files.setLastModifiedTime(other, FileTime.fromMillis(1_000));
    Files.move(other, lock, StandardCopyOption.ATOMIC_MOVE);
    assertTrue(journal.rewriteDeleted());
    assertNoDeletedFileIsOpen();
    Files.delete(lock);
    Files.createSymbolicLink(lock, lock); // this causes an error, which proves no deletion
    assertFalse(journal.rewriteDeleted());
    journal.close();
    TestFiles.delete(directory);
    assertFalse(journal.rewriteDeleted());
  }

  @Test
  void shouldWriteADeletedMembershipAgain() throws IOException {
    Membership membership = Membership.open(directory);
    membership.keep(7, 8, 9);
    assertFalse(membership.rewriteDeleted());
    String content = Files.readString(directory.resolve("MEMBERSHIP"));
    Files.delete(directory.resolve("MEMBERSHIP"));
    assertTrue(membership.rewriteDeleted());
    assertEquals(content, Files.readString(directory.resolve("MEMBERSHIP")));
  }

  @Test
  void shouldKeepAnIntactSpareReadyForASealedSegment() throws IOException {
    Path metadata = directory.resolve("segments/.tmp-spare/metadata.cq4t");
    append(1, 1);
    delete("/segments/.*");
    assertTrue(journal.rewriteDeleted());
    assertTrue(Files.deleteIfExists(metadata), "the rewrite has created a spare");
    journal.maintain();
    assertTrue(Files.deleteIfExists(metadata), "the incomplete spare was replaced");
    append(1, 1);
    assertOnDisk(1, 2);
    journal.maintain();
    assertNoDeletedFileIsOpen();
  }
}
