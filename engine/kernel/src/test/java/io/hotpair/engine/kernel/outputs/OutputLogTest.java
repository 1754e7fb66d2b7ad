package io.hotpair.engine.kernel.outputs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.engine.kernel.node.Spy;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.segment.SegmentQueues;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.writer.ChronicleJournal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputLogTest {
  @TempDir private Path directory;
  private ChronicleJournal journal;
  private OutputLog log;
  private final List<String> corruptions = new ArrayList<>();
  private long lastRecord = Long.MAX_VALUE;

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
    log = new OutputLog(journal, lastRecord, corruptions::add, Capacities.PRODUCTION);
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

  /** Publishes outputs from a callback that returns. */
  private void make(long from, long to, long epoch) {
    publish(from, to, epoch);
    log.flush();
  }

  private void publish(long from, long to, long epoch) {
    for (long number = from; number <= to; number++) {
      UnsafeBuffer record = OutputRecords.record(number, epoch, epoch);
      log.append(new OutputRecord().wrap(record, 0, record.capacity()));
    }
  }

  /** Publishes outputs that fit no pack, so that each is stored at once. */
  private void publishUnpacked(long from, long to) {
    for (long number = from; number <= to; number++) {
      log.append(OutputRecords.output(number, 3, 3, PackLayout.MAX_PAYLOAD_LENGTH + 1));
    }
  }

  private long epochAt(long position) {
    try (JournalCursor cursor = log.cursor(position)) {
      assertTrue(cursor.next());
      return new OutputRecord().wrap(cursor.buffer(), cursor.offset(), cursor.length()).epoch();
    }
  }

  @Test
  void shouldReplaceOutputsOnlyOnceTheReplayIsConfirmed() {
    AtomicLong confirmedTo =
        holdOutputsThatDifferFromTheSixth(5L * OutputRecords.record(1, 3, 3).capacity());

    confirmedTo.set(60); // the record of output 6
    log.flush();

    assertEquals(10, log.end());
    assertEquals(10, journal.lastSequence());
    assertEquals(List.of(3L, 4L, 4L), List.of(epochAt(5), epochAt(6), epochAt(10)));
  }

  @Test
  void shouldTruncateForTheNextReplayIfTooManyOutputsWereHeld() {
    AtomicLong confirmedTo = holdOutputsThatDifferFromTheSixth(1);

    confirmedTo.set(Long.MAX_VALUE);

    assertThrows(HeldOutputs.OverflowException.class, log::flush);
    assertEquals(5, journal.lastSequence());
  }

  @Test
  void shouldDropHeldOutputsWithTheirState() {
    AtomicLong confirmedTo = holdOutputsThatDifferFromTheSixth(1 << 20);

    log.start(7);
    make(8, 9, 5);
    confirmedTo.set(Long.MAX_VALUE);
    log.flush();

    assertEquals(9, journal.lastSequence());
    assertEquals(List.of(3L, 5L), List.of(epochAt(7), epochAt(8)));
  }

  @Test
  void shouldNotHoldAnOutputWhoseRecordIsConfirmed() {
    holdOutputsThatDifferFromTheSixth(1).set(60);

    log.start(5);
    make(6, 6, 4);

    assertEquals(4, epochAt(6));
  }

  private AtomicLong holdOutputsThatDifferFromTheSixth(long maxBytes) {
    make(1, 20, 3);
    restart();
    AtomicLong confirmedTo = new AtomicLong(-1);
    Capacity bytes = Capacity.HELD_OUTPUT_BYTES;
    log.holdIn(
        new HeldOutputs(confirmedTo::get, Capacities.PRODUCTION.with(bytes, maxBytes).get(bytes)));
    make(1, 5, 3);
    make(6, 10, 4);
    log.flush();
    assertEquals(5, log.end());
    assertEquals(20, journal.lastSequence());
    assertEquals(3, epochAt(6));
    return confirmedTo;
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
  void shouldHideTheOutputsOfACallbackThatHasNotReturned() {
    make(1, 4, 3);
    publishUnpacked(5, 7);
    assertEquals(7, journal.lastSequence());
    assertEquals(4, log.end());

    restart();
    make(1, 4, 3);
    publishUnpacked(5, 7);
    assertEquals(4, log.end(), "the replay's callback may throw again");
    assertFalse(log.isFlushed());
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

  @Test
  void shouldLogNewOutputsIfALostHistoryWasPrunedBeyondThem() {
    make(1, 20, 7);
    lastRecord = 50; // the record of output 5
    restart();
    journal.prune(20);

    make(1, 5, 3);
    assertEquals(21, log.first(), "replayed outputs stay pruned");
    make(6, 8, 4);
    restart();

    assertEquals(6, log.first());
    assertEquals(8, journal.lastSequence());
    assertEquals(4, epochAt(6));
  }

  @Test
  void shouldContinueAReplayWhoseOutputsArePrunedWhileOneIsCompared() {
    make(1, 20, 3);
    restart();
    Journal pruning =
        Silent.except(
            Journal.class,
            (method, arguments) ->
                switch (method) {
                  case "firstSequence" -> journal.firstSequence();
                  case "lastSequence" -> journal.lastSequence();
                  case "cursor" -> {
                    journal.prune(20);
                    yield journal.cursor((long) arguments[0]);
                  }
                  default -> throw new AssertionError("the replay calls " + method);
                });
    log = new OutputLog(pruning, lastRecord, corruptions::add, Capacities.PRODUCTION);

    make(1, 20, 3);

    assertEquals(20, log.end());
    assertEquals(21, log.first());
  }

  @Test
  void shouldRecreateCorruptOutputs() throws IOException {
    make(1, 20, 3);
    restart();
    corrupt(7);

    make(1, 20, 3);

    assertEquals(1, corruptions.size(), corruptions::toString);
    assertNull(journal.corruption());
    restart();
    for (long position = 1; position <= 20; position++) {
      assertEquals(3, epochAt(position));
    }
  }

  @Test
  void shouldLeaveCorruptionThatBeginsBeforeTheSnapshotToARepair() throws IOException {
    make(1, 20, 3);
    restart();
    corrupt(7);
    corrupt(8);
    log.start(7);

    assertTrue(assertThrows(JournalException.class, () -> make(8, 8, 3)).isCorruption());
    assertEquals(20, journal.lastSequence());
    assertEquals(List.of(), corruptions);
  }

  @Test
  void shouldLeaveACorruptFirstOutputBeforeTheSnapshotToARepair() throws IOException {
    make(1, 20, 3);
    restart();
    corrupt(1);
    corrupt(2);
    log.start(1);

    assertTrue(assertThrows(JournalException.class, () -> make(2, 2, 3)).isCorruption());
    assertEquals(20, journal.lastSequence());
  }

  @Test
  void shouldCompareTheFirstOutputOfTheLogToo() {
    make(1, 20, 7);
    restart();

    make(1, 1, 3);

    assertEquals(1, journal.lastSequence());
    assertEquals(3, epochAt(1));
  }

  @Test
  void shouldContinueAfterASnapshotThatIsAheadOfTheLog() {
    make(1, 20, 3);

    log.start(30);
    make(31, 31, 3);

    assertEquals(31, log.first());
    assertEquals(31, journal.lastSequence());
  }

  @Test
  void shouldCountAPackedOutputOnlyOnceItIsInTheLog() {

    publish(1, 5, 3);
    assertFalse(log.isFlushed());
    assertEquals(0, log.end());

    log.flush();

    assertTrue(log.isFlushed());
    assertEquals(5, log.end());
    assertEquals(5, journal.lastSequence());
  }

  @Test
  void shouldReplaceALostHistoryOfALaterEpochFromTheFirstRetainedOutput() {
    make(1, 20, 7);
    restart();
    log.start(20);
    make(21, 25, 7);
    journal.prune(20);
    log.start(20);

    make(21, 21, 3);

    assertEquals(21, journal.lastSequence());
    assertEquals(3, epochAt(21));
  }

  @Test
  void shouldLogANewOutputIfTheLostHistoryIsPrunedWhileItIsCompared() {
    make(1, 20, 7);
    restart();
    Journal pruning =
        Spy.on(
            Journal.class,
            journal,
            (method, arguments) -> {
              if (method.equals("cursor")) {
                journal.prune(20);
              }
            });
    log = new OutputLog(pruning, 0, corruptions::add, Capacities.PRODUCTION);

    make(1, 1, 3);

    assertEquals(1, journal.lastSequence());
    assertEquals(3, epochAt(1));
  }

  private void corrupt(long position) throws IOException {
    SegmentStore store = new SegmentStore(directory);
    Path file = SegmentQueues.dataFile(store.path(store.list().holding(position)));
    String content = Files.readString(file, StandardCharsets.ISO_8859_1);
    String record =
        new String(OutputRecords.record(position, 3, 3).byteArray(), StandardCharsets.ISO_8859_1);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(
          ByteBuffer.wrap(new byte[] {1}), content.indexOf(record) + record.length() - 1L);
    }
  }
}
