package io.hotpair.journal.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.disk.FreeSpace;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.segment.ForcedMark;
import io.hotpair.journal.segment.SegmentAppender;
import io.hotpair.journal.segment.SegmentHeader;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.WriteErrors;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The owner thread leaves opening and closing files to the maintenance thread. */
class SpareSegmentTest {
  private static final Path OPEN_FILES = Path.of("/proc/self/fd");

  private final JournalFixture fixture = new JournalFixture();

  @TempDir Path temp;

  @BeforeEach
  void requireSystemThatShowsOpenFiles() {
    assumeTrue(Files.isDirectory(OPEN_FILES), "no " + OPEN_FILES + " here");
  }

  private ChronicleJournal open() {
    return ChronicleJournal.open(JournalFixture.context(temp).segmentMaxRecords(100));
  }

  /** Returns this process's file descriptors for files in a segment's directory. */
  private List<String> openFiles(String segment) throws IOException {
    String parent = temp.toRealPath().resolve("segments").resolve(segment).toString();
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.list(OPEN_FILES)) {
      for (Path file : files.sorted().toList()) {
        try {
          if (Files.readSymbolicLink(file).toString().startsWith(parent)) {
            found.add(file.getFileName().toString());
          }
        } catch (NoSuchFileException e) {
          continue; // it was closed meanwhile
        }
      }
    }
    return found;
  }

  /** Leaves out the read-only descriptors that keep a segment in case it is deleted. */
  private List<String> writableFiles(String segment) throws IOException {
    List<String> found = new ArrayList<>();
    for (String file : openFiles(segment)) {
      if (Files.getPosixFilePermissions(OPEN_FILES.resolve(file), LinkOption.NOFOLLOW_LINKS)
          .contains(PosixFilePermission.OWNER_WRITE)) {
        found.add(file);
      }
    }
    return found;
  }

  private boolean isMapped(String segment) throws IOException {
    return mappings(segment) > 0;
  }

  private long mappings(String segment) throws IOException {
    String parent = temp.toRealPath().resolve("segments").resolve(segment).toString();
    return Files.readString(Path.of("/proc/self/maps"))
        .lines()
        .filter(line -> line.contains(parent))
        .count();
  }

  @Test
  void shouldLeaveTheFilesOfACursorThatWasClosedToTheThreadThatMaintains() throws IOException {
    try (ChronicleJournal journal = open()) {
      fixture.append(journal, 1, 10, 20);
      journal.maintain();
      long own = mappings("00000001-");
      JournalCursor cursor = journal.cursor(1);
      assertTrue(cursor.next());
      assertEquals(own + 1, mappings("00000001-"));
      cursor.close();
      assertEquals(own + 1, mappings("00000001-"));
      journal.maintain();
      assertEquals(own, mappings("00000001-"));
    }
  }

  @Test
  void shouldCloseCursorFilesImmediatelyWithoutMaintenance() throws IOException {
    JournalCursor last;
    try (ChronicleJournal journal = open()) {
      fixture.append(journal, 1, 10, 20);
      long own = mappings("00000001-");
      JournalCursor cursor = journal.cursor(1);
      assertTrue(cursor.next());
      cursor.close();
      assertEquals(own, mappings("00000001-"));
      journal.maintain();
      last = journal.cursor(1);
      assertTrue(last.next());
    }
    last.close();
    assertEquals(List.of(), openFiles("00000001-"), "after the journal was closed");
    assertFalse(isMapped("00000001-"));
  }

  @Test
  void shouldRollToOpenFilesAndDeferClosing() throws IOException {
    try (ChronicleJournal journal = open()) {
      fixture.append(journal, 1, 10, 60);
      journal.maintain();
      List<String> ahead = openFiles(".tmp-spare");
      assertFalse(ahead.isEmpty());
      fixture.append(journal, 1, 10, 50);
      assertEquals(ahead, writableFiles("00000002-"), "the same files, under the segment's name");
      assertFalse(writableFiles("00000001-").isEmpty());
      assertTrue(isMapped("00000001-"));
      journal.maintain();
      assertEquals(List.of(), writableFiles("00000001-"));
      assertFalse(isMapped("00000001-"));
      fixture.append(journal, 1, 10, 30);
      assertEquals(140, JournalFixture.readEpochs(journal).size());
    }
    try (ChronicleJournal journal = open()) {
      assertEquals(140, JournalFixture.readEpochs(journal).size());
    }
  }

  @Test
  void shouldCloseAReplacedOrUnusedSpare() throws IOException {
    try (ChronicleJournal journal = open()) {
      fixture.append(journal, 1, 10, 60);
      journal.maintain();
      int ahead = openFiles(".tmp-spare").size();
      fixture.append(journal, 2, 10, 1);
      journal.maintain();
      assertEquals(ahead, openFiles(".tmp-spare").size(), "the one that does not fit is closed");
    }
    assertEquals(List.of(), openFiles(""));
    assertFalse(isMapped(""));
  }

  @Test
  void shouldCloseTruncatedSegmentsWithoutMaintenance() throws IOException {
    try (ChronicleJournal journal = open()) {
      for (int epoch = 1; epoch <= 20; epoch++) {
        fixture.append(journal, epoch, 10, 30);
        journal.cut(journal.lastSequence() - 10);
      }
      int open = writableFiles("").size();
      fixture.append(journal, 21, 10, 5);
      journal.cut(journal.lastSequence() - 1);
      assertTrue(writableFiles("").size() <= open, "no more than after the cut before");
    }
    assertEquals(List.of(), openFiles(""));
  }

  @Test
  @Tag("slow")
  void shouldLeaveNothingOpenWhenItIsClosedWhileASpareIsMade() throws Exception {
    for (int round = 0; round < 50; round++) {
      AtomicBoolean isClosed = new AtomicBoolean();
      ChronicleJournal journal = open();
      fixture.append(journal, round + 1, 10, 10);
      CompletableFuture<Void> maintenance =
          CompletableFuture.runAsync(() -> {
            while (!isClosed.get()) {
              journal.maintain();
            }
          });
      fixture.append(journal, round + 1, 10, round % 20);
      journal.close();
      isClosed.set(true);
      maintenance.get(30, TimeUnit.SECONDS);
      assertEquals(List.of(), openFiles(""), "round " + round);
    }
  }

  @Test
  void shouldLeaveNothingOpenOfASegmentThatCannotBeOpened() throws IOException {
    try (ChronicleJournal journal = open()) {
      fixture.append(journal, 1, 10, 10);
    }
    Path segment = new SegmentStore(temp).path(new SegmentId(1, 0, 1, false));
    FreeSpace space = FreeSpace.of(temp, 0);
    Files.delete(segment.resolve(ForcedMark.FILE_NAME));
    Files.createDirectory(segment.resolve(ForcedMark.FILE_NAME));
    assertThrows(
        FileSystemException.class,
        () ->
            SegmentAppender.open(
                segment, JournalFixture.BLOCK_BYTES, space, new WriteErrors(temp)));
    assertEquals(List.of(), openFiles(""));
  }

  @Test
  void shouldReplaceTheSpareOfAnotherSegmentOnlyIfItMustFit(@TempDir Path journal)
      throws IOException {
    SegmentStore store = new SegmentStore(journal);
    store.prepare();
    SegmentHeader header = new SegmentHeader(JournalFixture.BLOCK_BYTES, "", new EpochTable());
    SegmentId next = new SegmentId(2, 0, 1, false);
    try (SpareSlot slot =
        new SpareSlot(store, FreeSpace.of(journal, 0), new WriteErrors(journal))) {
      slot.make(new SegmentId(1, 0, 1, false), header, false);
      for (boolean mustFit : new boolean[] {false, true}) {
        slot.make(next, header, mustFit);
        assertEquals(mustFit, slot.fits(next, header.epochs()));
      }
    }
  }
}
