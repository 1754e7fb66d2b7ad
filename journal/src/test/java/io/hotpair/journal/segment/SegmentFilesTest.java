package io.hotpair.journal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.record.EpochTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentFilesTest {
  private static final SegmentId FIRST = new SegmentId(1, 0, 1, false);

  @TempDir private Path directory;
  private SegmentStore store;
  private Path segment;

  @BeforeEach
  void createSegment() throws IOException {
    store = new SegmentStore(directory);
    segment = Files.createDirectories(store.path(FIRST));
    Files.createFile(segment.resolve("data.cq4"));
    ForcedMark.create(segment);
  }

  @Test
  void shouldReportAnFsyncOnlyWhileItIsOpenAndNoWriteHasFailed() throws IOException {
    WriteErrors errors = new WriteErrors(directory);
    SegmentFile file = SegmentFile.open(segment, errors);
    assertTrue(file.forceUnlessDone(5, () -> false));
    assertEquals(5, ForcedMark.read(segment));
    errors.onError(new IOException("a bad disk"));
    assertThrows(IOException.class, () -> file.forceUnlessDone(4, () -> false));
    file.close();
    assertFalse(file.forceUnlessDone(4, () -> false));
  }

  @Test
  void shouldLeaveNothingOfADeletedOrHalfCreatedSegment() throws IOException {
    store.delete(FIRST, false);
    Files.createDirectory(store.directory().resolve(DurableFiles.ASIDE_PREFIX + FIRST));
    store.discard(FIRST);
    assertEquals(List.of(), DurableFiles.list(store.directory()));
  }

  @Test
  void shouldReportAFileThatVanishesAfterItWasListedAsMissing() throws IOException {
    new SegmentHeader(JournalFixture.BLOCK_BYTES, "", new EpochTable()).write(segment);
    Files.delete(segment.resolve("data.cq4"));
    Files.createSymbolicLink(segment.resolve("data.cq4"), directory.resolve("gone"));
    assertThrows(NoSuchFileException.class, () -> SegmentTailer.open(segment, 1));
  }

  @Test
  void shouldReportAFailureOfChronicleAsAnIoException() {
    Path inFile = segment.resolve("data.cq4/segment");
    IOException failure =
        assertThrows(
            IOException.class,
            () -> SegmentAppender.initialise(inFile, JournalFixture.BLOCK_BYTES));
    assertEquals("cannot open " + inFile + ": " + failure.getCause(), failure.getMessage());
  }

  @Test
  void shouldWaitForDraftsForAtMostAMinute() throws IOException {
    assertEquals(500, waitedMs(directory.resolve("deleted")));
    assertEquals(500, waitedMs(directory));
    Files.createDirectory(RewriteDrafts.of(segment));
    assertEquals(60_000, waitedMs(directory));
  }

  private static long waitedMs(Path journal) {
    long startNs = TimeUnit.HOURS.toNanos(1);
    AtomicLong clock = new AtomicLong(startNs);
    RewriteDrafts.await(journal, clock::get, ns -> clock.addAndGet(50 * ns));
    return TimeUnit.NANOSECONDS.toMillis(clock.get() - startNs);
  }
}
