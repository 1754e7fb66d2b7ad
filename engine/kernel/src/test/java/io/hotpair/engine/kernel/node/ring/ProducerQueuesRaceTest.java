package io.hotpair.engine.kernel.node.ring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.testing.Race;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("lincheck")
class ProducerQueuesRaceTest {
  private static final int INTERLEAVINGS = 1_000;

  /** A small ring, with queues that soon wrap and grow, and are unscheduled whenever empty. */
  abstract static class Rig extends Race {
    final OperationRing ring = TestRings.of(8, 64);
    final ProducerQueues queues =
        new ProducerQueues(
            ring,
            Capacities.PRODUCTION
                .with(Capacity.PRODUCER_QUEUE_BYTES, 128)
                .with(Capacity.PRODUCER_QUEUE_MAX_BYTES, 512)
                .with(Capacity.IDLE_PRODUCERS, 0));
    final ProducerQueue first = queues.forSession(-1);
    final ProducerQueue second = queues.forSession(-2);

    /** Empties the queues as far as the ring allows, and returns the numbers in the ring. */
    List<Long> numbers() {
      while (queues.poll() > 0) {}
      List<Long> numbers = new ArrayList<>();
      for (long position = 0; position <= ring.lastPublished(); position++) {
        RingSlot slot = ring.slot(position);
        assertEquals(slot.clientSequence(), slot.buffer().getLong(slot.offset()));
        numbers.add(slot.clientSequence());
      }
      return numbers;
    }
  }

  private static void add(ProducerQueue queue, long number, int length) {
    UnsafeBuffer payload = new UnsafeBuffer(new byte[length]);
    payload.putLong(0, number);
    assertTrue(queue.offer(RecordKind.OPERATION, number, payload, length));
  }

  @Test
  void shouldLoseNoRecordWhileAQueueWrapsGrowsAndIsUnscheduled() throws Exception {
    new Growth().check(INTERLEAVINGS);
  }

  public static final class Growth extends Rig {

    public Growth() {
      add(first, 1, 64);
      threads(
          () -> {
            add(first, 2, 8);
            add(first, 3, 64);
          },
          () -> {
            queues.poll();
            queues.poll();
          });
    }

    @Override
    protected void verify() {
      assertEquals(List.of(1L, 2L, 3L), numbers());
    }
  }

  @Test
  void shouldKeepTheOrderAcrossQueues() throws Exception {
    new Order().check(INTERLEAVINGS);
  }

  public static final class Order extends Rig {

    public Order() {
      add(first, 1, 8);
      threads(
          () -> {
            add(second, 2, 8);
            add(first, 3, 8);
          },
          queues::poll);
    }

    @Override
    protected void verify() {
      assertEquals(List.of(1L, 2L, 3L), numbers());
    }
  }

  @Test
  void shouldLoseNoQueueThatIsScheduledAtTheSameTimeAsAnother() throws Exception {
    new Scheduling().check(INTERLEAVINGS);
  }

  public static final class Scheduling extends Rig {

    public Scheduling() {
      threads(() -> add(first, 1, 8), () -> add(second, 1, 8), queues::poll);
    }

    @Override
    protected void verify() {
      assertEquals(List.of(1L, 1L), numbers());
    }
  }
}
