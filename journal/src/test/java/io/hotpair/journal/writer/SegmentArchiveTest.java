package io.hotpair.journal.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalFiles;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.NodeIdentity;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.segment.ForcedMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentArchiveTest {
  @TempDir private Path directory;
  private final JournalFixture fixture = new JournalFixture();

  private ChronicleJournal open(String cluster, int nodeId, Path archive) {
    return ChronicleJournal.open(
        JournalFixture.context(directory.resolve(cluster + nodeId))
            .clusterName(cluster)
            .nodeId(nodeId)
            .segmentMaxRecords(10)
            .archiveDirectory(archive));
  }

  private static void assertHolds(Path journal, long first, long last) {
    JournalReader reader = JournalReader.open(journal);
    assertEquals(first, reader.firstSequence());
    assertEquals(last, reader.lastSequence());
    try (JournalCursor cursor = reader.cursor(first)) {
      assertEquals(last + 1 - first, JournalFixture.readEpochs(cursor).size());
    }
  }

  @Test
  void shouldKeepOneUnbrokenJournalForEachNodeThatSharesTheDirectory() {
    Path archive = directory.resolve("archive");
    try (ChronicleJournal owner = open("a", 1, archive);
        ChronicleJournal peer = open("a", 0, archive);
        ChronicleJournal otherCluster = open("b", 1, archive)) {
      for (long to = 11; to <= 21; to += 10) {
        for (ChronicleJournal journal : List.of(owner, peer, otherCluster)) {
          fixture.append(journal, 1, 10, (int) (to - journal.lastSequence()));
          journal.prune(to);
        }
      }
    }
    assertHolds(archive, 1, 20);
    assertHolds(archive.resolve("a-node-0"), 1, 20);
    assertHolds(archive.resolve("b-node-1"), 1, 20);
    assertFalse(Files.exists(archive.resolve("before-1")));
  }

  @Test
  void shouldNotArchiveIntoTheLiveJournal() {
    Path own = directory.resolve("a1");
    try (ChronicleJournal journal = open("a", 1, own)) {
      fixture.append(journal, 1, 10, 11);
      journal.prune(10);
    }
    assertHolds(own, 11, 11);
    assertHolds(own.resolve("a-node-1"), 1, 10);
  }

  @Test
  void shouldStartANewArchiveAfterTheGapThatASnapshotLeaves() {
    Path archive = directory.resolve("archive");
    try (ChronicleJournal journal = open("a", 1, archive)) {
      fixture.append(journal, 1, 10, 11);
      journal.prune(10);
      EpochTable snapshot = new EpochTable();
      snapshot.restore(1, 1);
      snapshot.restoreEnd(100);
      journal.resetTo(snapshot);
    }
    // The restart replaces the empty base segment with an ordinary segment.
    try (ChronicleJournal journal = open("a", 1, archive)) {
      fixture.append(journal, 1, 10, 11);
      journal.prune(110);
    }
    assertHolds(archive.resolve("before-1"), 1, 10);
    assertHolds(archive, 101, 110);
  }

  @Test
  void shouldLeaveNoGapAfterTheArchiveWasUnavailable() throws IOException {
    Path archive = Files.createFile(directory.resolve("archive"));
    try (ChronicleJournal journal = open("a", 1, archive)) {
      fixture.append(journal, 1, 10, 21);
      assertThrows(JournalException.class, () -> journal.prune(10));
      assertThrows(JournalException.class, () -> journal.prune(20));
      assertHolds(directory.resolve("a1"), 1, 21);
      Files.delete(archive);
      journal.prune(20);
    }
    assertHolds(archive, 1, 20);
    assertHolds(directory.resolve("a1"), 21, 21);
  }

  @Test
  void shouldContinueAnArchiveWhoseLastMarkWasLost() throws IOException {
    Path archive = directory.resolve("archive");
    try (ChronicleJournal journal = open("a", 1, archive)) {
      fixture.append(journal, 1, 10, 21);
      journal.prune(10);
      ForcedMark.create(JournalFiles.segments(archive).get(0));
      journal.prune(20);
    }
    assertHolds(archive, 1, 20);
  }

  @Test
  void shouldArchiveAfterAnInterruptedClaim() throws IOException {
    Path archive = directory.resolve("archive");
    Path own = Files.createDirectories(archive.resolve("a-node-1"));
    Files.createFile(own.resolve(NodeIdentity.FILE_NAME));
    assertEquals(Optional.empty(), SegmentArchive.find(archive, "a", 1));
    try (ChronicleJournal journal = open("a", 1, archive)) {
      fixture.append(journal, 1, 10, 11);
      journal.prune(10);
    }
    assertHolds(own, 1, 10);
  }
}
