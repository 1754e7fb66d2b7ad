package io.hotpair.engine.kernel.outputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputLogTest {
  @TempDir private Path directory;
  private ChronicleJournal journal;
  private OutputLog log;

  @BeforeEach
  void open() {
    journal =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(directory)
                .clusterName("test")
                .nodeId(0)
                .blockBytes(1 << 20)
                .minFreeBytes(0));
    log = new OutputLog(journal);
  }

  @AfterEach
  void close() {
    log.close();
    journal.close();
  }

  private void restart() {
    close();
    open();
  }

  private void make(long from, long to, long epoch) {
    for (long number = from; number <= to; number++) {
      UnsafeBuffer record = OutputRecords.record(number, epoch, epoch);
      log.append(new OutputRecord().wrap(record, 0, record.capacity()));
    }
  }

  private long epochAt(long position) {
    try (JournalCursor cursor = log.cursor(position)) {
      assertTrue(cursor.next());
      return new OutputRecord().wrap(cursor.buffer(), cursor.offset(), cursor.length()).epoch();
    }
  }

  @Test
  void shouldKeepReproducedOutputsAfterARestartAndAppendNewOnes() {
    make(1, 20, 3);
    restart();
    make(1, 10, 3);
    assertEquals(10, log.end());
    assertEquals(20, journal.lastSequence());
    make(11, 25, 3);
    assertEquals(25, log.end());
    assertEquals(25, journal.lastSequence());
  }

  @Test
  void shouldTruncateOutputsOfADifferentHistory() {
    make(1, 20, 3);
    restart();
    make(1, 12, 3);
    make(13, 14, 5);
    assertEquals(14, journal.lastSequence());
    assertEquals(3, epochAt(12));
    assertEquals(5, epochAt(13));
  }

  private void appendCopy(long number, long epoch) {
    UnsafeBuffer record = OutputRecords.record(number, epoch, epoch);
    log.appendCopy(OutputRecords.output(number, epoch, epoch), record, 0, record.capacity());
  }

  @Test
  void shouldCompareAllWithAnotherNodesIfTheLastDiffers() {
    make(1, 20, 3);
    restart();
    assertEquals(19, log.copied(100));
    assertEquals(11, log.copied(12));
    appendCopy(21, 3);
    assertEquals(20, journal.lastSequence());
    appendCopy(20, 4);
    assertEquals(0, log.copied(100));
    for (long number = 1; number <= 9; number++) {
      appendCopy(number, 3);
    }
    appendCopy(10, 4);
    assertEquals(10, log.copied(100));
    assertEquals(10, journal.lastSequence());
  }

  @Test
  void shouldCopyAnotherNodesOutputs() {
    make(1, 5, 3);
    for (long number = 6; number <= 9; number++) {
      appendCopy(number, 3);
    }
    assertEquals(9, log.copied(100));
    assertEquals(5, log.end());
    appendCopy(11, 3);
    assertEquals(9, log.copied(100));
    log.firstCopyPosition(100);
    appendCopy(100, 4);
    assertEquals(100, log.first());
    assertEquals(100, journal.lastSequence());
  }
}
