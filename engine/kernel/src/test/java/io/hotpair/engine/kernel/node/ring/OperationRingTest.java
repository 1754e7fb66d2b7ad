package io.hotpair.engine.kernel.node.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.state.LossField;
import io.hotpair.engine.kernel.state.OperationChecksums;
import io.hotpair.engine.kernel.state.WindowField;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.RecordWriter;
import io.hotpair.journal.sbe.RecordKind;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationRingTest {
  private static final int SIZE = 64;

  private final OperationRing ring = TestRings.of(SIZE, 512);
  private final SlotPublisher publisher = new SlotPublisher(ring);
  private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[512]);

  @Test
  void shouldHaveRoomForTheEpochStartOfAPromotedNodeWhoseRingRecordsHaveFilled() {
    int taken = 0;
    while (publisher.record(record(), false)) {
      taken++;
    }
    assertTrue(taken > SIZE / 2 && taken < SIZE, "records taken: " + taken);
    assertEquals(0, ring.freeForRecords());
    View view = new View(2, 2, 0, List.of(new Member(0, 1)));
    assertTrue(publisher.epochStart(view, 1, LossField.NONE, 0, 1));
  }

  @Test
  void shouldTakeNoOperationOfAClientIntoTheLastQuarter() {
    long taken = fillWithOperations();
    assertTrue(taken >= SIZE / 2 && taken <= SIZE * 3 / 4 + 1, "operations taken: " + taken);
    assertTrue(publisher.record(record(), false), "a record still finds room");
    assertFalse(publisher.operation(1, taken + 1L, bytes, 0, 8));
  }

  @Test
  void shouldFitLongAndShortOperationsInAnySlot() {
    for (int i = 0; i < bytes.capacity(); i++) {
      bytes.putByte(i, (byte) i);
    }
    for (int length : new int[] {8, 512, 200, 512}) {
      long position = ring.applied().get() + 1;
      assertTrue(publisher.operation(1, position + 1, bytes, 0, length));
      RingSlot slot = ring.slot(position);
      assertEquals(length, slot.length());
      assertEquals(0, new UnsafeBuffer(bytes, 0, length).compareTo(payload(slot)));
      ring.replicated().set(position);
      ring.applied().set(position);
    }
  }

  @Test
  void shouldKeepSlotsForQueuedTimers() {
    ProducerQueues queues = new ProducerQueues(ring);
    long free = ring.freeForClients();
    for (int id = 1; id <= 10; id++) {
      queues.forTimers().offer(RecordKind.TIMER, id, bytes, Long.BYTES);
    }
    assertEquals(free - 10, ring.freeForClients());

    assertEquals(free - 10, fillWithOperations());
    assertEquals(10, queues.poll());
    ring.applied().set(ring.lastPublished());
    ring.replicated().set(ring.lastPublished());
    assertEquals(free, ring.freeForClients());
  }

  @Test
  void shouldRefuseASessionButOpenNoneWhileOperationsFillTheRing() {
    long taken = fillWithOperations();

    assertFalse(publisher.sessionOpen(2, 7, "channel"));
    publisher.refusal(2, RefusalCause.SESSION_LIMIT, 7, "channel");

    assertEquals(taken, ring.lastPublished());
    assertTrue(new WaitingRequests(ring).hasOpening(2));
  }

  @ParameterizedTest
  @ValueSource(ints = {WindowField.ABSENT, 32})
  void shouldStateASessionsWindowInItsOpening(int window) {
    publisher.sessionOpen(2, 7, "channel", window);

    RingSlot slot = ring.slot(0);
    assertEquals(window, WindowField.ofOpening(slot.buffer(), slot.offset(), slot.length()));
  }

  @Test
  void shouldTellARequestForChecksumsFromARepeatedOperation() {
    publisher.repeatRequest(1, OperationChecksums.REQUEST);
    publisher.repeatRequest(1, 1);

    assertEquals(RepeatRequest.CHECKSUMS, RepeatRequest.of(ring.slot(0)));
    assertEquals(RepeatRequest.ANSWER, RepeatRequest.of(ring.slot(1)));
  }

  private long fillWithOperations() {
    long taken = 0;
    while (publisher.operation(1, taken + 1, bytes, 0, 8)) {
      taken++;
    }
    return taken;
  }

  private static UnsafeBuffer payload(RingSlot slot) {
    return new UnsafeBuffer(slot.buffer(), slot.offset(), slot.length());
  }

  private RecordFlyweight record() {
    int length = new RecordWriter().encode(bytes, 0, RecordKind.OPERATION, 1, 1, 8);
    return new RecordFlyweight().wrap(bytes, 0, length);
  }
}
