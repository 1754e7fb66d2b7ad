package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.protocol.Member;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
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

  @Test
  void shouldBatchTheOperationsBetweenOtherRecords() {
    Member other = new Member(1, 3);
    List<Member> members = List.of(new Member(0, LonePrimary.INCARNATION), other);
    try (LonePrimary primary =
        new LonePrimary(directory, new ScriptedService(), SnapshotTransfers.NONE, members)) {

      primary.open(5);
      for (int n = 1; n <= 3; n++) {
        primary.offer(5, n, OPERATION);
      }
      primary.open(6);
      primary.offer(6, 1, OPERATION);
      primary.offer(5, 4, OPERATION);
      primary.pass(LonePrimary.TURN_NS);

      assertEquals(List.of(3, 2), primary.batches);
      assertEquals(LongStream.rangeClosed(1, 9).boxed().toList(), primary.live);
    }
  }

  @Test
  void shouldSendTheJournalsLastBatchOnlyIfItIsNext() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      primary.adoptWith(new Member(1, 3));
      primary.open(5);
      primary.offer(5, 1, OPERATION);
      primary.pass(LonePrimary.TURN_NS);
      primary.open(6);
      primary.pass(LonePrimary.TURN_NS);

      primary.isNetworkFull = true;
      for (int n = 2; n <= 3; n++) {
        primary.offer(5, n, OPERATION);
        primary.pass(LonePrimary.TURN_NS);
      }
      primary.isNetworkFull = false;
      primary.pass(LonePrimary.TURN_NS);

      assertEquals(List.of(3L, 4L, 5L, 6L, 7L), primary.live);
      assertEquals(List.of(1, 2), primary.batches);
    }
  }
}
