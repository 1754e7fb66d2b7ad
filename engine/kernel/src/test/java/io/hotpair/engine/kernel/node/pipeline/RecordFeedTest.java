package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.TestRings;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.record.BatchWriter;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordLayout;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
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

/** Tests which records a standby accepts. */
class RecordFeedTest {
  private static final Member OTHER = new Member(1, 3);
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);

  @TempDir private Path directory;
  private final RecordWriter writer = new RecordWriter();
  private final UnsafeBuffer record = new UnsafeBuffer(new byte[256]);
  private final ScriptedService service = new ScriptedService();
  private LonePrimary node;
  private int held;

  @BeforeEach
  void followAnother() {
    node = new LonePrimary(directory, service);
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
    return node.node.peerInbox().onCatchUpRecord(2, record, 0, length);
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

  private boolean giveBatch(int first) {
    BatchWriter batch = batchFrom(first);
    return node.node.peerInbox().onLiveRecord(batch.seal(), 0, batch.length());
  }

  /** Encodes 50 operations of the new epoch, starting at a client sequence. */
  private BatchWriter batchFrom(int first) {
    BatchWriter batch = new BatchWriter();
    for (int n = first; n < first + 50; n++) {
      int length = encode(held + n);
      writer.stamp(2, held + n, 0).seal();
      assertTrue(batch.add(new RecordFlyweight().wrap(record, 0, length)));
    }
    return batch;
  }

  @Test
  void shouldTakeARemoteClientsBatchAsOneRunAndCountEachOperation() {
    node.hearEpochStart();
    held++;
    OperationRing ring = TestRings.of(128, 512);
    List<Long> seen = new ArrayList<>();
    RecordFeed feed =
        new RecordFeed(
            ring, node.node.protocol(), (stage, session, number, at) -> seen.add(number));
    BatchWriter batch = batchFrom(1);

    assertTrue(feed.onLive(batch.seal(), 0, batch.length()));

    assertEquals(50, ring.slot(0).count());
    assertEquals(LongStream.rangeClosed(1, 50).boxed().toList(), seen);
    assertEquals(50, feed.receivedRecords());
    assertTrue(feed.receivedBytes() >= 50L * OPERATION.capacity());
    assertEquals(0, feed.inProcessSequence());
  }

  @Test
  void shouldApplyEachOperationOnceIfAFullRingSplitsABatch() {
    node.hearEpochStart();
    node.pass(LonePrimary.TURN_NS);
    held++;
    int first = 1;
    while (first <= LonePrimary.RING_SIZE && giveBatch(first)) {
      first += 50;
    }
    node.pass(LonePrimary.TURN_NS);
    assertNotEquals(0, (node.kinds().size() - held) % 50, "the last batch is split");

    assertTrue(giveBatch(first));
    node.pass(LonePrimary.TURN_NS);

    assertEquals(held + first + 49, node.kinds().size());
    assertEquals(
        IntStream.range(1, first + 50).mapToObj(n -> "operation 5." + n).toList(),
        service.told.subList(1, service.told.size()));
  }

  @Test
  void shouldContinueASessionAfterItsLastRunOncePromoted() {
    node.hearEpochStart();
    held++;
    giveBatch(1);
    node.leadAlone();

    node.offer(5, 51, OPERATION);
    node.pass(LonePrimary.TURN_NS);

    assertEquals(51, service.count("operation"));
  }

  @Test
  void shouldAcceptACatchUpBatchOfAnEarlierEpoch() {
    BatchWriter batch = new BatchWriter();
    for (int n = 1; n <= 3; n++) {
      int length = encode(held + n);
      batch.add(new RecordFlyweight().wrap(record, 0, length));
    }

    node.node.peerInbox().onCatchUpRecord(1, batch.seal(), 0, batch.length());
    node.pass(LonePrimary.TURN_NS);
    assertEquals(held, node.kinds().size(), "a former primary has sent it");

    node.node.peerInbox().onCatchUpRecord(2, batch.seal(), 0, batch.length());
    node.pass(LonePrimary.TURN_NS);
    assertEquals(held + 3, node.kinds().size());
  }

  @Test
  void shouldNotMistakeABatchForAnOutput() {
    BatchWriter batch = new BatchWriter();
    batch.add(new RecordFlyweight().wrap(record, 0, encode(1)));
    // After its marker, a batch can have any byte where a record has its kind.
    record.setMemory(0, record.capacity(), (byte) RecordKind.OUTPUT.value());
    assertTrue(RecordFlyweight.isOutput(record, 0, record.capacity()));
    record.putShort(0, batch.seal().getShort(0));
    assertFalse(RecordFlyweight.isOutput(record, 0, record.capacity()));
  }
}
