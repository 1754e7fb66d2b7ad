package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.ProducerQueues;
import io.hotpair.engine.kernel.node.ring.RingSlot;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.node.ring.TestRings;
import io.hotpair.engine.kernel.state.TimerTable;
import io.hotpair.journal.sbe.RecordKind;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimerFeedTest {
  private final TimerTable timers = new TimerTable();
  private final OperationRing ring = TestRings.of(8192, 512);
  private final ProducerQueues queues = new ProducerQueues(ring);
  private long nextId;

  private TimerFeed feed(LongSupplier backlog) {
    SharedRole role = new SharedRole();
    role.set(NodeRole.PRIMARY, 1, true, true);
    return new TimerFeed(
        queues.forTimers(),
        ring.clientSlots(),
        backlog,
        timers,
        role,
        new NodeClocks(() -> 2, () -> 2),
        Capacities.PRODUCTION.get(Capacity.TIMERS_IN_FLIGHT));
  }

  private void scheduleExpired(int count) {
    for (int i = 0; i < count; i++) {
      timers.schedule(++nextId, 1);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 512", "100, 512", "1000, 4000"})
  void shouldLetMoreTimersWaitBehindALongerBacklog(int operations, int expected) {
    TimerFeed feed = feed(() -> operations + ring.lastPublished() + 1);
    for (int id = 1; id <= 10_000; id++) {
      timers.schedule(-id, 3);
      feed.poll(1, 2, 0);
    }
    for (int id = 1; id <= 10_000; id++) {
      timers.schedule(-id, 1); // they all expire together
    }

    for (int i = 0; i < 1_000; i++) {
      feed.poll(1, 2, 0);
      queues.poll();
    }

    assertEquals(expected, feed.inFlight());
  }

  /** A client takes every slot that it gets, and each of its operations schedules timers. */
  @ParameterizedTest
  @CsvSource({"1, 1", "1, 2000", "10, 1", "10, 2000", "100, 1", "100, 2000"})
  void shouldKeepUpWithOperationsAndLetThemAdvance(int timersPerOperation, int turn) {
    long[] applied = {-1};
    TimerFeed feed = feed(() -> ring.lastPublished() - applied[0]);
    SlotPublisher client = new SlotPublisher(ring);
    UnsafeBuffer empty = new UnsafeBuffer(new byte[0]);
    long operations = 0;
    long lateOperations = 0;
    int mostPending = 0;
    int records = 2_000_000;
    while (applied[0] < records) {
      while (client.operation(1, 1, empty, 0, 0)) {
        // until the ring is full
      }
      queues.poll();
      for (int i = 0; i < turn && applied[0] < ring.lastPublished(); i++) {
        RingSlot slot = ring.slot(++applied[0]);
        if (slot.kind() == RecordKind.TIMER) {
          timers.cancel(slot.clientSequence());
        } else {
          scheduleExpired(timersPerOperation);
          operations++;
          lateOperations += applied[0] > records * 0.75 ? 1 : 0;
        }
      }
      mostPending = Math.max(mostPending, timers.size());
      feed.poll(applied[0] + 1, 2, applied[0] + 1 - operations);
      ring.replicated().set(applied[0]);
      ring.applied().set(applied[0]);
    }

    // A full ring of operations schedules its timers before the first of them can fire.
    assertTrue(
        mostPending <= (timersPerOperation + 1) * ring.clientSlots(),
        mostPending + " timers were pending");
    assertTrue(
        lateOperations > records / 8 / (1 + timersPerOperation),
        lateOperations + " of " + operations + " operations ran late");
  }

  @Test
  void shouldLeaveSlotsToOperationsIfEachTimerReschedulesTheOthers() {
    long[] applied = {-1};
    TimerFeed feed = feed(() -> ring.lastPublished() - applied[0]);

    for (int step = 0; step < 10 * ring.clientSlots(); step++) {
      for (int id = 1; id <= 16; id++) {
        timers.schedule(id, 1);
      }
      feed.poll(applied[0] + 1, 2, applied[0] + 1);
      queues.poll();
      applied[0]++;
      ring.replicated().set(applied[0]);
      ring.applied().set(applied[0]);
      assertTrue(ring.freeForClients() > 0);
    }
  }
}
