package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalStageTest {
  private static final Member OTHER = new Member(1, 3);
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);

  @TempDir private Path directory;

  @Test
  void shouldJournalARecordBeforeAnyStandbyHasIt() {
    ScriptedService service = new ScriptedService();
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.adoptWith(OTHER);
      int before = primary.kinds().size();
      primary.open(5);
      primary.offer(5, 1, OPERATION);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(
          List.of(RecordKind.SESSION_OPEN, RecordKind.OPERATION),
          primary.kinds().subList(before, before + 2));
      assertEquals(List.of(), service.told);
    }
  }

  /** Only the primary of an epoch assigns sequence numbers in that epoch (P3). */
  @Test
  void shouldDropWhatWasOfferedToANodeThatNoLongerSequences() {
    List<String> told = new ArrayList<>();
    InProcessAnswers answers =
        new InProcessAnswers() {
          @Override
          public void onAnswer(
              long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
            told.add("answer " + clientSequence);
          }

          @Override
          public void onDropped(long clientSequence) {
            told.add("dropped " + clientSequence);
          }
        };
    try (LonePrimary node = new LonePrimary(directory, new ScriptedService())) {
      InProcessIngress ingress = node.node.inProcess().open(-7, answers, () -> {});
      assertEquals(InProcessIngress.CLAIMED, ingress.tryClaim(OPERATION.capacity()));
      node.pass(LonePrimary.TURN_NS);
      List<RecordKind> journaled = node.kinds();
      node.adoptWith(OTHER);
      node.follow(OTHER);
      ingress.buffer().putBytes(ingress.offset(), OPERATION, 0, OPERATION.capacity());
      ingress.commit();
      node.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("dropped 1"), told);
      assertEquals(journaled, node.kinds());
    }
  }

  @Test
  void shouldAppendWaitingOperationsTogetherAndReadTheClockForEverySixteenth() {
    ScriptedService service = new ScriptedService();
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      primary.appends = 0;
      primary.hostReadingNs = 1;
      long fromNs = primary.hostNs;
      for (int n = 1; n <= 40; n++) {
        primary.offer(5, n, OPERATION);
      }
      primary.pass(LonePrimary.TURN_NS);

      List<Long> times = service.operationTimes;
      assertEquals(1, primary.appends);
      assertTrue(times.get(0) > fromNs);
      assertEquals(List.of(0, 16, 32), times.stream().distinct().map(times::indexOf).toList());
    }
  }

  @Test
  void shouldSequenceAnOperationWhoseSessionCloseAlreadyWaitsBehindIt() {
    ScriptedService service = new ScriptedService();
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      primary.offer(5, 1, OPERATION);
      primary.hear(ingress -> ingress.sessions().onSessionClose(5));
      primary.pass(LonePrimary.TURN_NS);

      assertEquals(List.of("open 5", "operation 5.1", "close 5"), service.told);
    }
  }
}
