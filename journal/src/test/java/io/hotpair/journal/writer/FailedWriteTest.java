package io.hotpair.journal.writer;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.journal.FailingDisk;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.segment.SegmentQueues;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.WriteErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a disk that temporarily fails writes. The tests require root and loop devices, and are
 * skipped without them.
 */
class FailedWriteTest {
  private static final int RECORDS = 900;
  private static final int PAYLOAD = 1_000;

  @TempDir private Path temp;
  private final JournalFixture fixture = new JournalFixture();
  private FailingDisk disk;
  private Path directory;

  @BeforeEach
  void mount() throws IOException {
    Optional<FailingDisk> mounted = FailingDisk.mount(temp.resolve("memory"));
    assumeTrue(mounted.isPresent(), "skipped: a disk can be mounted by root only");
    disk = mounted.get();
    directory = disk.directory().resolve("journal");
  }

  @AfterEach
  void unmount() {
    if (disk != null) {
      disk.close();
    }
  }

  private ChronicleJournal open() {
    return ChronicleJournal.open(JournalFixture.context(directory).minFreeBytes(0));
  }

  @Test
  void shouldNeverReportAsFsyncedAfterAFailedWriteBack() throws IOException {
    ChronicleJournal journal = open();
    fixture.append(journal, 1, PAYLOAD, 10);
    journal.forceUpTo(10);
    fixture.append(journal, 1, PAYLOAD, 5 * RECORDS);
    disk.refuse();
    disk.write();
    disk.accept();

    assertFails(JournalException.class, () -> journal.forceUpTo(RECORDS), "Check the disk");
    assertThrows(JournalException.class, () -> journal.forceUpTo(RECORDS));
    assertThrows(JournalException.class, () -> fixture.append(journal, 1, PAYLOAD));
    assertThrows(JournalException.class, journal::close);
    assertRecoversFromDisk(10);
  }

  @Test
  void shouldNeverReportAsFsyncedAfterAnotherFsyncFailed() throws IOException {
    ChronicleJournal journal = open();
    fixture.append(journal, 1, PAYLOAD, RECORDS);
    disk.refuse();
    assertThrows(JournalException.class, () -> journal.forceUpTo(RECORDS));
    disk.accept();

    assertThrows(JournalException.class, () -> journal.forceUpTo(RECORDS));
    assertThrows(JournalException.class, journal::force);
    assertThrows(JournalException.class, journal::close);
    assertRecoversFromDisk(0);
  }

  @Test
  void shouldNotTrustDataAfterAnUnnoticedWriteFailure() throws IOException {
    open().close();
    try (WritableSegments killed = JournalFixture.segments(directory, JournalFixture.BLOCK_BYTES)) {
      killed.begin(new EpochTable(), 0);
      append(killed, 1, 10);
      disk.write(); // allocates the blocks for the file's metadata
      append(killed, 11, RECORDS);
      disk.refuse();
    }
    disk.write();
    disk.accept();
    assertRecoversFromDisk(0);
  }

  @Test
  void shouldIgnoreWriteFailuresFromBeforeTheLastBoot() throws IOException {
    open().close();
    Files.writeString(directory.resolve(WriteErrors.FILE_NAME), "another boot\nwhy\n");
    try (ChronicleJournal journal = open()) {
      assertFalse(journal.hasLostWrites());
    }
    assertFalse(Files.exists(directory.resolve(WriteErrors.FILE_NAME)));
  }

  @Test
  void shouldGiveARemedyIfTheFailedRangeIsUnreadable() throws IOException {
    open().close();
    new WriteErrors(directory).note(new IOException("refused"));
    SegmentStore store = new SegmentStore(directory);
    Path data = SegmentQueues.dataFile(store.path(store.list().last()));
    Files.delete(data);
    Files.createDirectory(data);

    assertFails(JournalException.class, this::open, "remount the file system");
  }

  private void append(WritableSegments segments, int first, int last) {
    for (int sequence = first; sequence <= last; sequence++) {
      segments.append(fixture.buffer(), 0, fixture.encode(1, sequence, PAYLOAD));
    }
  }

  private void assertRecoversFromDisk(long forced) throws IOException {
    long found;
    try (ChronicleJournal journal = open()) {
      found = journal.lastSequence();
      assertTrue(journal.hasLostWrites());
      assertTrue(found >= forced && found < 3 * RECORDS, "found " + found);
      assertEquals(found, JournalFixture.readEpochs(journal).size());
      fixture.append(journal, 2, PAYLOAD, 10);
    }
    disk.restart();
    try (ChronicleJournal journal = open()) {
      assertTrue(journal.hasLostWrites(), "until the host starts anew");
      assertEquals(found + 10, journal.lastSequence());
      assertEquals(found + 10, JournalFixture.readEpochs(journal).size());
    }
  }
}
