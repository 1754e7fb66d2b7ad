package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Duty cycles must stay short under any load, because the next heartbeat waits for the cycle to
 * end.
 */
class CycleBudgetTest {
  private static final Member OTHER = new Member(1, 3);
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);
  private static final int MANY = 700;
  private static final long SLOW_NS = 20_000;
  private static final long VERY_SLOW_NS = 900_000;

  /** The shortest failure-detection timeout of a watchdog on a dedicated host. */
  private static final long BRIEF_NS = 2_000_000;

  @TempDir private Path directory;
  private final List<Long> answered = new ArrayList<>();
  private LonePrimary primary;

  @BeforeEach
  void start() {
    primary = new LonePrimary(directory, new ScriptedService());
  }

  private void fillTheRing() {
    InProcessAnswers answers =
        new InProcessAnswers() {
          @Override
          public void onAnswer(
              long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
            answered.add(clientSequence);
          }

          @Override
          public void onDropped(long clientSequence) {
            throw new IllegalStateException("dropped " + clientSequence);
          }
        };
    InProcessIngress ingress = primary.node.inProcess().open(-7, answers, () -> {});
    for (int i = 0; i < MANY; i++) {
      assertEquals(InProcessIngress.CLAIMED, ingress.tryClaim(OPERATION.capacity()));
      ingress.buffer().putBytes(ingress.offset(), OPERATION, 0, OPERATION.capacity());
      ingress.commit();
    }
  }

  private void assertBrief(Runnable work) {
    long fromNs = primary.nowNs;
    work.run();
    assertTrue(primary.nowNs - fromNs < BRIEF_NS, primary.nowNs - fromNs + " ns");
  }

  private void assertAllAnswered() {
    for (int turns = 0; turns < MANY && answered.size() < MANY; turns++) {
      assertBrief(() -> primary.node.onDuty(primary.nowNs));
      assertBrief(primary.node::apply);
    }
    assertEquals(LongStream.rangeClosed(1, MANY).boxed().toList(), answered);
  }

  @Test
  void shouldProcessAFullRingInSeveralCycles() {
    try (LonePrimary node = primary) {
      fillTheRing();
      node.stageNs = SLOW_NS;
      assertAllAnswered();
    }
  }

  @Test
  void shouldGiveABacklogThreeTimesTheUsualTurn() {
    try (LonePrimary node = primary) {
      fillTheRing();
      node.node.onDuty(node.nowNs);
      node.stageNs = SLOW_NS;
      List<Long> turnsNs = new ArrayList<>();
      for (int turns = 0; turns < MANY && answered.size() < MANY; turns++) {
        long fromNs = node.nowNs;
        node.node.apply();
        turnsNs.add(node.nowNs - fromNs);
      }

      assertTrue(turnsNs.get(0) >= 6 * LonePrimary.TURN_NS, turnsNs::toString);
      assertTrue(turnsNs.get(turnsNs.size() - 2) < 6 * LonePrimary.TURN_NS, turnsNs::toString);
    }
  }

  @Test
  void shouldApplyFewOperationsAtATimeWhereEachTakesLong() {
    try (LonePrimary node = primary) {
      fillTheRing();
      node.node.onDuty(node.nowNs);
      node.stageNs = VERY_SLOW_NS;
      for (int i = 1; i <= 10; i++) {
        assertBrief(node.node::apply);
        assertTrue(answered.size() >= i);
      }
    }
  }

  /** A stage that uses its entire time budget must not reduce the budgets of the other stages. */
  @Test
  void shouldReplayManyRecordsInATurn() {
    try (LonePrimary node = primary) {
      fillTheRing();
      assertAllAnswered();
    }
    List<Member> alone = List.of(new Member(0, LonePrimary.INCARNATION));
    long readingNs = LonePrimary.TURN_NS / 16;
    try (LonePrimary again =
        new LonePrimary(
            directory, new ScriptedService(), SnapshotTransfers.NONE, alone, readingNs)) {
      int turns = 0;
      while (again.node.applied() < MANY) {
        again.node.onDuty(again.nowNs);
        again.node.apply();
        turns++;
      }
      assertTrue(turns < 10, turns + " turns");
    }
  }

  /** An in-process client may be offering at full speed while the membership changes. */
  @Test
  void shouldInstallAViewWithoutDrainingTheRing() {
    try (LonePrimary node = primary) {
      fillTheRing();
      node.stageNs = SLOW_NS;
      assertBrief(() -> node.adoptWith(OTHER));
      assertBrief(
          () -> node.node.peerInbox().on(new PeerMessage.AlignRequest(OTHER, 0, 1, 0, 0, 0)));
      node.hear(OTHER, 1);
      for (int turns = 0; turns < MANY && answered.size() < MANY; turns++) {
        assertBrief(() -> node.node.onDuty(node.nowNs));
        node.hear(OTHER, 1);
        assertBrief(node.node::apply);
      }
      assertEquals(MANY, answered.size());
    }
  }

  @Test
  void shouldLimitCatchUpPerCycleWhenTheJournalIsSlow() {
    try (LonePrimary node = primary) {
      fillTheRing();
      assertAllAnswered();
      node.adoptWith(OTHER);
      node.stageNs = SLOW_NS;
      node.node.peerInbox().on(new PeerMessage.CatchUpRequest(OTHER, 0, 1, 1, MANY));
      assertBrief(() -> node.node.onDuty(node.nowNs));
    }
  }

  /**
   * Accepted records must be journaled before the node accepts more, because peers' messages may
   * refer to them.
   */
  @Test
  void shouldTakeNothingMoreFromThePrimaryWhileItsJournalIsBehind() {
    try (LonePrimary node = primary) {
      node.adoptWith(OTHER);
      node.follow(OTHER);
      long held = node.kinds().size();
      for (int i = 1; i <= MANY; i++) {
        assertTrue(give(held + i));
      }
      node.stageNs = SLOW_NS;
      assertBrief(() -> node.node.onDuty(node.nowNs));
      assertFalse(give(held + MANY + 1));
      for (int turns = 0; turns < MANY && !give(held + MANY + 1); turns++) {
        assertBrief(() -> node.node.onDuty(node.nowNs));
      }
      node.node.onDuty(node.nowNs);
      assertEquals(held + MANY + 1, node.kinds().size());
    }
  }

  private boolean give(long sequence) {
    UnsafeBuffer record = new UnsafeBuffer(new byte[256]);
    RecordWriter writer = new RecordWriter();
    int length =
        writer.encode(
            record, 0, RecordKind.OPERATION, 5, sequence, OPERATION, 0, OPERATION.capacity());
    writer.stamp(1, sequence, 0).seal();
    return primary.node.peerInbox().onCatchUpRecord(2, record, 0, length);
  }
}
