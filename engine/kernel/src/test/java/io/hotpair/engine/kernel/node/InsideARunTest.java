package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.sessions.ClientPath;
import io.hotpair.engine.protocol.Member;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A commit, a truncation, a datagram's end and a pause can all fall inside a run (T4). */
class InsideARunTest {
  private static final long SESSION = 5;
  private static final Member OTHER = new Member(1, 3);

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();
  private LonePrimary primary;

  /** The sequence of the record before the first operation. */
  private long before;

  @BeforeEach
  void start() {
    primary = new LonePrimary(directory, service);
    primary.open(SESSION);
    primary.pass(LonePrimary.TURN_NS);
    primary.adoptWith(OTHER);
    before = primary.kinds().size();
    service.told.clear();
    primary.sent.clear();
  }

  @AfterEach
  void stop() {
    primary.close();
  }

  private void offer(long first, int count) {
    UnsafeBuffer operation = ScriptedService.operation(8, 0);
    ByteBuffer batch = ByteBuffer.allocate(count * (Short.BYTES + operation.capacity()));
    while (batch.hasRemaining()) {
      batch
          .order(ByteOrder.LITTLE_ENDIAN)
          .putShort((short) operation.capacity())
          .put(operation.byteArray());
    }
    primary.hear(ingress ->
        assertEquals(
            count,
            ingress
                .operations()
                .onOffers(
                    ClientPath.DIRECT,
                    SESSION,
                    first,
                    count,
                    new UnsafeBuffer(batch),
                    0,
                    batch.capacity())));
    primary.pass(LonePrimary.TURN_NS);
  }

  private void acknowledge(int operations) {
    primary
        .node
        .peerInbox()
        .onAck(OTHER.nodeId(), OTHER.incarnation(), 1, before + operations, 0, primary.nowNs);
  }

  private void assertApplied(int count) {
    primary.pass(LonePrimary.TURN_NS);
    assertEquals(
        IntStream.rangeClosed(1, count).mapToObj(n -> "operation 5." + n).toList(), service.told);
  }

  @Test
  void shouldApplyExactlyTheCommittedOperations() {
    offer(1, 10);
    assertApplied(0);
    acknowledge(4);
    assertApplied(4);
    acknowledge(10);
    assertApplied(10);
  }

  @Test
  void shouldSplitARunWhereADatagramEnds() {
    offer(1, 300);

    assertTrue(primary.batches.size() > 1, primary.batches::toString);
    assertEquals(LongStream.rangeClosed(before + 1, before + 300).boxed().toList(), primary.live);
  }

  @Test
  void shouldPauseInsideARunForTheNextHeartbeat() {
    offer(1, 100);
    acknowledge(100);
    primary.node.onDuty(primary.nowNs);
    primary.stageNs = LonePrimary.TURN_NS;

    primary.node.apply();

    assertTrue(!service.told.isEmpty() && service.told.size() < 20, service.told::toString);
    primary.stageNs = 0;
    assertApplied(100);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0, 6", "4, 4", "4, 6", "9, 9", "10, 12"})
  void shouldApplyWhatATruncationKeepsAndTakeTheRestAgain(int committed, int kept) {
    offer(1, 10);
    offer(11, 5);
    acknowledge(committed);
    assertApplied(committed);

    primary.follow(OTHER, before + kept);
    primary.leadAlone();
    primary.pass(LonePrimary.TURN_NS);
    assertApplied(kept);

    offer(1, 15);
    assertApplied(15);
  }

  @Test
  void shouldAnswerTheRepeatedPartOfABatchAndSequenceTheRest() {
    offer(1, 3);
    acknowledge(3);
    assertApplied(3);
    primary.sent.clear();

    offer(2, 4);
    acknowledge(5);

    assertApplied(5);
    assertEquals(List.of("REPEAT 5.2", "REPEAT 5.3", "OK 5.4", "OK 5.5"), primary.sent);
  }

  @Test
  void shouldPauseInsideARunBetweenTwoDatagrams() {
    primary.stageNs = 100 * LonePrimary.TURN_NS;
    offer(1, 700);
    primary.pass(LonePrimary.TURN_NS);

    assertEquals(LongStream.rangeClosed(before + 1, before + 700).boxed().toList(), primary.live);
  }

  @Test
  void shouldAnswerARepeatBehindARunAsSoonAsTheRunCommits() {
    offer(1, 1);
    acknowledge(1);
    assertApplied(1);
    offer(2, 2);
    offer(1, 1);

    acknowledge(3);
    primary.node.onDuty(primary.nowNs);
    primary.node.apply();

    assertEquals(List.of("OK 5.1", "OK 5.2", "OK 5.3", "REPEAT 5.1"), primary.sent);
  }

  @Test
  void shouldReportEachOperationOfARunToTheStageObserver() {
    List<String> stages = new ArrayList<>();
    primary.observer =
        (stage, session, number, sequence) -> {
          if (number == 2 && sequence == before + 2) {
            stages.add(stage.name());
          }
        };
    offer(1, 3);
    acknowledge(3);
    assertApplied(3);

    assertEquals(List.of("SEQUENCED", "JOURNALED", "SENT", "COMMITTED", "ANSWERED"), stages);
  }
}
