package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotpair.engine.kernel.node.LogRig;
import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.node.ring.SlotState;
import io.hotpair.engine.kernel.node.ring.TestRings;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.Journal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Truncation is tested in {@link io.hotpair.engine.kernel.node.TruncationTest}. */
class CommitStageTest {
  private static final Member OTHER = new Member(1, 3);

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();

  @Test
  void shouldApplyNothingThatAMemberHasNotAppended() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      primary.adoptWith(OTHER);
      primary.offer(5, 1, ScriptedService.operation(8, 0));
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5"), service.told);
      assertEquals(List.of("SESSION_OPENED 5.0"), primary.sent);

      primary.hear(OTHER, 1);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5", "operation 5.1"), service.told);
      assertEquals(List.of("SESSION_OPENED 5.0", "OK 5.1"), primary.sent);
    }
  }

  @Test
  void shouldDropOnlyTheSlotsAfterATruncationAndMoveTheOthers() {
    OperationRing ring = TestRings.of(64, 512);
    for (int at = 0; at < 3; at++) {
      new SlotPublisher(ring).operation(5, at + 1, ScriptedService.operation(8, 0), 0, 16);
      ring.slot(at).sequenced(1, at + 1, 0);
      ring.slot(at).state(SlotState.JOURNALED);
      ring.journaled().set(at);
    }
    ReplicaProtocol protocol = new LogRig().with(1, 2).start().protocol;
    SequencedState sequenced =
        new SequencedState(ring.clientSequences(), ring.linkPositions(), null, null);
    Journal journal = Silent.except(Journal.class, (method, any) -> 3L);
    NodePorts ports =
        new NodePorts(
            journal,
            null,
            null,
            (agreed, sequence, own, peerId, other) -> fail("the nodes differ"),
            null);

    assertEquals(1, new CommitStage(ring, protocol, sequenced, ports).cut(2));

    assertEquals(
        List.of(SlotState.MOVED, SlotState.MOVED, SlotState.DROPPED),
        LongStream.range(0, 3).mapToObj(at -> ring.slot(at).state()).toList());
  }
}
