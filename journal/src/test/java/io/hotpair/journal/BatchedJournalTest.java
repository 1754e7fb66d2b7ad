package io.hotpair.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.NodeIdentity;
import io.hotpair.journal.record.BatchTest;
import io.hotpair.journal.record.BatchWriter;
import io.hotpair.journal.record.PackWriter;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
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
  @Override
  void open(String name, long segmentRecords) {
    super.open(name, segmentRecords);
    journal.allowBatches();
    journal.maintain();
  }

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

  private void assertStores(String format, long bytes) throws IOException {
    long before = journal.appendedBytes();
    append(2);
    assertEquals(bytes, journal.appendedBytes() - before);
    assertEquals(
        format + "\ncluster=test\nnode=0\n", Files.readString(directory.resolve("log/NODE")));
  }

  @Test
  void shouldStoreBatchesOnlyAfterTheFormatHasChanged() throws IOException {
    super.open("log", 100);
    journal.maintain();
    assertStores("format=1", 2L * RecordLayout.recordLength(7));
    journal.allowBatches();
    assertStores("format=1", 2L * RecordLayout.recordLength(7));
    journal.maintain();
    assertStores("format=2", 30);
    super.open("log", 100);
    assertStores("format=2", 30);
    assertHolds("log", 8);
  }

  @Test
  void shouldMarkAnOlderArchiveBeforeItGetsBatches() throws IOException {
    Path archive = Files.createDirectory(directory.resolve("archive"));
    new NodeIdentity("test", 0).claim(archive, false);
    journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(directory.resolve("log"))
                .clusterName("test")
                .nodeId(0)
                .segmentMaxRecords(5)
                .archiveDirectory(archive));
    journal.allowBatches();
    journal.maintain();
    append(0);
    append(4);
    append(4);
    journal.maintain();

    journal.prune(5);

    assertEquals(5, JournalReader.open(archive).lastSequence());
    assertTrue(NodeIdentity.isMarkedForBatches(archive));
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
