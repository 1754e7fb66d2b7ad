package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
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
}
