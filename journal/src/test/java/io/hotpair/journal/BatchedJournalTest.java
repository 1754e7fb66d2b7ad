package io.hotpair.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.record.BatchTest;
import io.hotpair.journal.record.BatchWriter;
import io.hotpair.journal.record.PackWriter;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.segment.ForcedMark;
import io.hotpair.journal.writer.ChronicleJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repeats the tests of packed outputs with batches of operations. */
@Tag("slow")
class BatchedJournalTest extends PackedJournalTest {
  private static RecordFlyweight operation(long n) {
    return BatchTest.operation(n < SECOND_EPOCH_FROM ? 1 : 2, n, n, 7, n, "order " + n);
  }

  @Override
  DirectBuffer recordAt(long n) {
    return operation(n).buffer();
  }

  /** A batch ends with its epoch, so it can have fewer records than requested. */
  @Override
  PackWriter pack(long next, int count) {
    BatchWriter batch = new BatchWriter();
    LongStream.range(next, next + count).forEach(n -> batch.add(operation(n)));
    return batch;
  }

  private static String identity(int format) {
    return "format=" + format + "\ncluster=test\nnode=0\n";
  }

  @Test
  void shouldMarkAnOlderDirectoryBeforeItGetsBatches() throws IOException {
    Path file = Files.createDirectory(directory.resolve("log")).resolve("NODE");
    Files.writeString(file, identity(1));

    open("log", 100);

    assertEquals(identity(2), Files.readString(file));
    append(0);
    long before = journal.appendedBytes();
    append(2);
    assertEquals(30, journal.appendedBytes() - before);
    assertHolds("log", 3);
  }

  @Test
  void shouldMarkAnOlderArchiveBeforeItGetsBatches() throws IOException {
    Path archive = Files.createDirectory(directory.resolve("archive"));
    Files.writeString(archive.resolve("NODE"), identity(1));
    journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(directory.resolve("log"))
                .clusterName("test")
                .nodeId(0)
                .segmentMaxRecords(5)
                .archiveDirectory(archive));
    journal.maintain();
    append(0);
    append(4);
    append(4);
    journal.maintain();

    journal.prune(5);

    assertEquals(5, JournalReader.open(archive).lastSequence());
    assertEquals(identity(2), Files.readString(archive.resolve("NODE")));
  }

  @Test
  void shouldNotReturnTheTruncatedRestOfABatchToAnOpenCursor() {
    open("log", 100);
    append(0);
    append(9);
    try (JournalCursor cursor = journal.cursor(4)) {
      assertTrue(cursor.next());
      journal.cut(4);
      DirectBuffer other = BatchTest.operation(2, 5, 5, 8, 1, "other").buffer();
      journal.append(other, 0, other.capacity());
      assertTrue(cursor.next());
      assertEquals(other, new UnsafeBuffer(cursor.buffer(), cursor.offset(), cursor.length()));
      assertFalse(cursor.next());
    }
  }

  @Test
  void shouldRecoverWithAnFsyncedPositionInsideABatch() throws IOException {
    open("log", 1 << 20);
    append(0);
    while (journal.lastSequence() < 70_000) {
      append(10);
    }
    long last = journal.lastSequence();
    Path killed = JournalFiles.copy(directory.resolve("log"), directory.resolve("killed"));
    try (ForcedMark mark = ForcedMark.open(JournalFiles.segments(killed).get(0))) {
      mark.raise(last - 15);
    }
    JournalFiles.pretendRestartOfHost(killed);
    open("killed", 1 << 20);
    assertFalse(journal.gaveUpRecords());
    assertHolds("killed", last);
  }
}
