package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.protocol.Member;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicateStageTest {
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);
  private static final long LONGER_THAN_A_RECORD_WAITS_NS = 200_000_000;

  @TempDir private Path directory;

  @Test
  void shouldSendRecordsInOrderAndSkipOnesThatFindNoRoomForTooLong() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of(), primary.live, "nobody listens to a node that is alone");

      long last = primary.kinds().size();
      primary.adoptWith(new Member(1, 3));
      primary.isNetworkFull = true;
      primary.offer(5, 1, OPERATION);
      primary.offer(5, 2, OPERATION);
      primary.pass(LonePrimary.TURN_NS);
      primary.isNetworkFull = false;
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of(last + 1, last + 2), primary.live);

      primary.isNetworkFull = true;
      primary.offer(5, 3, OPERATION);
      primary.pass(LONGER_THAN_A_RECORD_WAITS_NS);
      primary.isNetworkFull = false;
      primary.offer(5, 4, OPERATION);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of(last + 1, last + 2, last + 4), primary.live);
    }
  }
}
