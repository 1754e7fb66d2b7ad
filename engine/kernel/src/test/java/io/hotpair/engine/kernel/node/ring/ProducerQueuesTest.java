package io.hotpair.engine.kernel.node.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ProducerQueuesTest {
  private static final int MAX_LENGTH = 512;

  private final OperationRing ring = TestRings.of(64, MAX_LENGTH);
  private final ProducerQueues queues =
      new ProducerQueues(
          ring,
          Capacities.PRODUCTION
              .with(Capacity.PRODUCER_QUEUE_BYTES, 64)
              .with(Capacity.PRODUCER_QUEUE_MAX_BYTES, 64)
              .with(Capacity.IDLE_PRODUCERS, 2));
  private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[MAX_LENGTH]);

  private record Added(long sessionId, long number, UnsafeBuffer payload) {}

  private void applyAll() {
    ring.replicated().set(ring.lastPublished());
    ring.applied().set(ring.lastPublished());
  }

  @Test
  void shouldDeliverRecordsOfAnyLengthInTheOrderInWhichTheyWereAdded() {
    Random random = new Random(Long.getLong("hotpair.test.seed", 1));
    List<ProducerQueue> all = LongStream.range(0, 4).mapToObj(queues::forSession).toList();
    Queue<Added> expected = new ArrayDeque<>();
    for (long number = 1; number <= 5_000 || !expected.isEmpty(); number++) {
      int id = random.nextInt(all.size());
      UnsafeBuffer payload = new UnsafeBuffer(new byte[random.nextInt(MAX_LENGTH + 1)]);
      random.nextBytes(payload.byteArray());
      if (number <= 5_000
          && all.get(id).offer(RecordKind.OPERATION, number, payload, payload.capacity())) {
        expected.add(new Added(id, number, payload));
      }
      if (random.nextInt(20) == 0) {
        assertEquals(Math.min(expected.size(), (ring.freeForClients() + 1) / 2), queues.poll());
        for (long at = ring.applied().get() + 1; at <= ring.lastPublished(); at++) {
          RingSlot slot = ring.slot(at);
          Added next = expected.remove();
          assertEquals(next.sessionId(), slot.sessionId());
          assertEquals(next.number(), slot.clientSequence());
          UnsafeBuffer copy = new UnsafeBuffer(slot.buffer(), slot.offset(), slot.payloadLength());
          assertEquals(0, next.payload().compareTo(copy));
        }
        applyAll();
      }
    }
  }

  @Test
  void shouldHaveRoomForTheLongestRecordAtEveryPositionOfAnEmptyQueue() {
    ProducerQueue queue = queues.forSession(-1);
    for (int i = 0; i < 200; i++) {
      assertTrue(queue.tryReserve(MAX_LENGTH));
      queue.add(RecordKind.OPERATION, i, bytes, 0);
      assertEquals(1, queues.poll());
      applyAll();
    }
  }

  @Test
  void shouldBoundAllQueuesTogetherAndServeEachInTurn() {
    List<ProducerQueue> all = LongStream.range(0, 100).mapToObj(queues::forSession).toList();
    int[] added = new int[all.size()];
    int waiting = 0;
    for (int round = 0; round < 200; round++) {
      for (int id = 0; id < all.size(); id++) {
        while (!all.get(id).isBehindBacklog()) {
          assertTrue(all.get(id).offer(RecordKind.OPERATION, ++added[id], bytes, 0));
          waiting++;
        }
      }
      assertTrue(waiting <= ring.clientSlots() + all.size(), waiting + " records wait");
      waiting -= queues.poll();
      applyAll();
    }
    assertTrue(IntStream.of(added).allMatch(count -> count > 20), Arrays.toString(added));
  }

  @Test
  void shouldQueueAsManyTimersAsALargeRingTakes() {
    OperationRing large = TestRings.of(1 << 17, 8);
    ProducerQueue timers = new ProducerQueues(large).forTimers();

    for (int id = 1; id <= large.clientSlots(); id++) {
      assertTrue(timers.offer(RecordKind.TIMER, id, bytes, Long.BYTES), "timer " + id);
    }
  }

  @Test
  void shouldLetATimerPassABacklogOfOperations() {
    ProducerQueue queue = queues.forSession(-1);
    for (int i = 0; i < 60; i++) {
      assertTrue(queue.offer(RecordKind.OPERATION, i, bytes, 0));
    }
    assertTrue(queues.forTimers().offer(RecordKind.TIMER, 7, bytes, Long.BYTES));
    queues.poll();
    assertEquals(RecordKind.TIMER, ring.slot(0).kind());
    assertEquals(RecordKind.OPERATION, ring.slot(1).kind());
  }

  @Test
  void shouldStopGrowingAtItsLimit() {
    ProducerQueue queue = queues.forSession(-1);
    for (int i = 0; i < 3; i++) {
      assertTrue(queue.offer(RecordKind.OPERATION, i, bytes, MAX_LENGTH));
    }
    assertFalse(queue.tryReserve(MAX_LENGTH));
  }
}
