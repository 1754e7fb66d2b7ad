package io.hotpair.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.journal.writer.SegmentUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentSizeTest {
  /** Makes records of exactly 1 KiB. */
  private static final int PAYLOAD = 1024 - RecordLayout.recordLength(0);

  @TempDir private Path directory;
  private final JournalFixture fixture = new JournalFixture();

  private ChronicleJournal open() {
    return ChronicleJournal.open(JournalFixture.context(directory).segmentTargetBytes(10 << 10));
  }

  private void appendMaintained(ChronicleJournal journal, int count) {
    for (int i = 0; i < count; i++) {
      fixture.append(journal, 1, PAYLOAD);
      journal.maintain();
    }
  }

  private static List<Long> ends(ChronicleJournal journal) {
    return journal.usage().stream().map(SegmentUsage::lastSequence).toList();
  }

  @Test
  void shouldRollAtTheTargetSizeIfTheNextSegmentIsReady() {
    try (ChronicleJournal journal = open()) {
      appendMaintained(journal, 21);
      assertEquals(List.of(10L, 20L, 21L), ends(journal));
      assertEquals(21, JournalFixture.readEpochs(journal).size());
    }
  }

  @Test
  void shouldPrepareTheNextSegmentFromTheStartOnceTheRecordLengthIsKnown() {
    try (ChronicleJournal journal = open()) {
      appendMaintained(journal, 11);
      fixture.append(journal, 1, PAYLOAD, 10);
      assertEquals(List.of(10L, 20L, 21L), ends(journal));
    }
  }

  @Test
  void shouldReplaceThePlanIfRecordsBecomeMuchLonger() {
    try (ChronicleJournal journal = open()) {
      appendMaintained(journal, 10);
      for (int i = 0; i < 3; i++) {
        fixture.append(journal, 1, PAYLOAD + (4 << 10));
        journal.maintain();
      }
      assertEquals(List.of(10L, 12L, 13L), ends(journal));
    }
  }

  @Test
  void shouldPostponeTheRollUpToFourTimesTheTargetSize() {
    try (ChronicleJournal journal = open()) {
      fixture.append(journal, 1, PAYLOAD, 41);
      assertEquals(List.of(40L, 41L), ends(journal));
    }
  }

  @Test
  void shouldRollOnRequest() {
    try (ChronicleJournal journal = open()) {
      journal.rollSoon();
      appendMaintained(journal, 4);
      assertEquals(List.of(2L, 4L), ends(journal));
    }
  }

  @Test
  void shouldKeepAppendingIfTheNextSegmentCannotBePreallocated() throws IOException {
    try (ChronicleJournal journal = open()) {
      Path obstacle = directory.resolve("segments").resolve(".tmp-spare");
      Files.createSymbolicLink(obstacle, directory.resolve("missing"));
      appendMaintained(journal, 1);
      assertNotNull(journal.preallocationFailure());
      Files.delete(obstacle);
      appendMaintained(journal, 1);
      assertNull(journal.preallocationFailure());
    }
  }
}
