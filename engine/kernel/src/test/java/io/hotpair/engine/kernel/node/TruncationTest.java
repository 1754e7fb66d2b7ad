package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a standby whose uncommitted records differ from those of the new primary. */
class TruncationTest {
  private static final Member OTHER = new Member(1, 3);
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);
  private static final long UNCOMMITTED = 700;
  private static final long SHARED = 10;

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();
  private final RecordWriter writer = new RecordWriter();
  private final UnsafeBuffer record = new UnsafeBuffer(new byte[256]);

  @Test
  void shouldHaveRoomForTheRecordsThatReplaceTruncatedOnes() {
    try (LonePrimary node = new LonePrimary(directory, service)) {
      node.open(5);
      node.pass(LonePrimary.TURN_NS);
      long committed = node.node.protocol().committed();
      node.adoptWith(OTHER);
      for (long i = 1; i <= UNCOMMITTED; i++) {
        node.offer(5, i, OPERATION);
      }
      node.pass(LonePrimary.TURN_NS);
      assertEquals(committed, node.node.protocol().committed());

      node.follow(OTHER, committed + SHARED);
      long epoch = node.node.protocol().view().epoch();
      long last = committed + UNCOMMITTED;
      node.pass(LonePrimary.TURN_NS);
      for (long i = SHARED + 1; i <= UNCOMMITTED; i++) {
        int length = writer.encode(record, 0, RecordKind.OPERATION, 5, i, OPERATION, 0, 16);
        writer.stamp(1, committed + i, 0).seal();
        assertTrue(
            node.node.peerInbox().onCatchUpRecord(epoch, record, 0, length),
            "no room for record " + i);
      }
      node.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5"), service.told);

      node.node.peerInbox().onAck(OTHER.nodeId(), OTHER.incarnation(), epoch, last, last, 0);
      node.pass(LonePrimary.TURN_NS);
      assertEquals(
          LongStream.rangeClosed(1, UNCOMMITTED).mapToObj(i -> "operation 5." + i).toList(),
          service.told.subList(1, service.told.size()));
    }
  }

  /** A client offers a dropped operation again, so a kept one would be applied twice. */
  @Test
  void shouldReportOnlyTheTruncatedOperationsAsDropped() {
    List<String> told = new ArrayList<>();
    InProcessAnswers answers =
        Silent.except(
            InProcessAnswers.class,
            (method, arguments) ->
                method.matches("onAnswer|onDropped") && told.add(method + " " + arguments[0]));
    try (LonePrimary node = new LonePrimary(directory, service)) {
      InProcessIngress ingress = node.node.inProcess().open(-7, answers, () -> {});
      for (int i = 0; i < 4; i++) {
        assertEquals(InProcessIngress.CLAIMED, ingress.tryClaim(OPERATION.capacity()));
        ingress.buffer().putBytes(ingress.offset(), OPERATION, 0, OPERATION.capacity());
        ingress.commit();
        node.pass(LonePrimary.TURN_NS);
        if (i == 0) {
          node.adoptWith(OTHER);
        }
      }
      long last = node.kinds().size();

      // The second operation commits so late that the commit stage has not seen it.
      node.node.peerInbox().onAck(OTHER.nodeId(), OTHER.incarnation(), 1, last - 2, 0, node.nowNs);
      node.adopt(new View(9, 2, OTHER.nodeId(), node.node.protocol().view().members()));
      node.alignWith(OTHER, last - 1);
      node.leadAlone();
      node.pass(4 * LonePrimary.TURN_NS);

      assertEquals(List.of("onAnswer 1", "onAnswer 2", "onAnswer 3", "onDropped 4"), told);
    }
  }
}
