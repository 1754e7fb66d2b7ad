package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which catch-up records a standby accepts. */
class RecordFeedTest {
  private static final Member OTHER = new Member(1, 3);
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);

  @TempDir private Path directory;
  private final RecordWriter writer = new RecordWriter();
  private final UnsafeBuffer record = new UnsafeBuffer(new byte[256]);
  private LonePrimary node;
  private int held;

  @BeforeEach
  void followAnother() {
    node = new LonePrimary(directory, new ScriptedService());
    node.open(5);
    node.pass(LonePrimary.TURN_NS);
    node.adoptWith(OTHER);
    node.follow(OTHER);
    held = node.kinds().size();
  }

  @AfterEach
  void close() {
    node.close();
  }

  private int encode(long sequence) {
    int length =
        writer.encode(
            record,
            0,
            RecordKind.OPERATION,
            5,
            sequence - held,
            OPERATION,
            0,
            OPERATION.capacity());
    writer.stamp(1, sequence, 0).seal();
    return length;
  }

  private boolean give(int length) {
    return node.node.onCatchUpRecord(2, record, 0, length);
  }

  @Test
  void shouldAcceptOnlyIntactRecordsThatFollowItsJournal() {
    assertTrue(give(encode(held + 2)), "done with, not to be given again");
    int length = encode(held + 1);
    record.putByte(
        RecordLayout.PAYLOAD_OFFSET, (byte) ~record.getByte(RecordLayout.PAYLOAD_OFFSET));
    assertTrue(give(length), "damaged: catch-up brings it again");
    node.pass(LonePrimary.TURN_NS);
    assertEquals(held, node.kinds().size());

    assertTrue(give(encode(held + 1)));
    assertTrue(give(encode(held + 1)), "a repetition");
    node.pass(LonePrimary.TURN_NS);
    assertEquals(held + 1, node.kinds().size());
  }

  @Test
  void shouldAskForTheSameRecordAgainWhileTheRingIsFull() {
    int taken = 0;
    while (taken < LonePrimary.RING_SIZE && give(encode(held + taken + 1))) {
      taken++;
    }
    assertTrue(taken > 0, "some found room");
    assertFalse(give(encode(held + taken + 1)));
    node.pass(LonePrimary.TURN_NS);
    assertEquals(held + taken, node.kinds().size());
  }
}
