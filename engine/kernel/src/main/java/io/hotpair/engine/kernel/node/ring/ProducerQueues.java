package io.hotpair.engine.kernel.node.ring;

import com.lmax.disruptor.Sequence;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.collections.ArrayListUtil;

/**
 * Feeds the records of other threads into the ring, from one {@link ProducerQueue} for each
 * producer. A queue schedules itself when it gets a record, so idle or abandoned producers add no
 * work to the duty cycle. No thread ever waits for another.
 *
 * <p>Each record gets a ticket, and the queues are merged in ticket order. If one record was added
 * before another, it therefore reaches the ring first, even across producers. The merge never waits
 * for a missing ticket. Timers bypass the merge, so that a backlog of operations does not delay
 * them.
 */
public final class ProducerQueues {

  private final OperationRing ring;
  private final SlotPublisher publisher;
  final Limit initialBytes;
  final Limit maxBytes;
  private final int maxCapacity;
  private final Limit perCycle;
  private final Limit idleQueues;
  private final ProducerQueue timers;
  private final Sequence tickets = new Sequence(0);

  /** The number of records that have reached the ring. */
  private final Sequence moved = new Sequence(0);

  /** The top of a stack of the queues that were scheduled since the last poll, or null. */
  private final AtomicReference<ProducerQueue> scheduled = new AtomicReference<>();

  /** The queues that may have records. Used on the sequencing thread. */
  private final ArrayList<ProducerQueue> polled = new ArrayList<>();

  private final PriorityQueue<ProducerQueue> oldestFirst =
      new PriorityQueue<>(Comparator.comparingLong(queue -> queue.mergedTicket));

  public ProducerQueues(OperationRing ring) {
    this(ring, ring.capacities());
  }

  ProducerQueues(OperationRing ring, Capacities capacities) {
    this.ring = ring;
    initialBytes = capacities.get(Capacity.PRODUCER_QUEUE_BYTES);
    maxBytes = capacities.get(Capacity.PRODUCER_QUEUE_MAX_BYTES);
    maxCapacity = Math.max(maxBytes.intValue(), ProducerQueue.capacityFor(ring.maxPayloadLength()));
    perCycle = capacities.get(Capacity.PRODUCED_PER_CYCLE);
    idleQueues = capacities.get(Capacity.IDLE_PRODUCERS);
    publisher = new SlotPublisher(ring, true);
    // With fewer places than the ring has, operations would overtake due timers without bound (L6).
    int timerBytes = Math.max(maxCapacity, ProducerQueue.capacityForTimers(ring.size()));
    timers = new ProducerQueue(this, 0, initialBytes.intValue(), timerBytes);
    timers.isScheduled.set(true); // every poll reads it
    ring.reserveFor(timers::timerCount);
  }

  /** Creates the queue of an in-process session. Thread-safe. */
  public ProducerQueue forSession(long sessionId) {
    return new ProducerQueue(this, sessionId, initialBytes.intValue(), maxCapacity);
  }

  /** Returns the queue for expired timers. Its producer limits their share of the ring. */
  public ProducerQueue forTimers() {
    return timers;
  }

  /** Returns the first ticket that is too far from the ring for its producer to add more. */
  long backlogEnd() {
    return moved.get() + ring.clientSlots();
  }

  long nextTicket() {
    return tickets.incrementAndGet();
  }

  /** Makes sure that a queue with a new record is polled. Thread-safe. */
  void schedule(ProducerQueue queue) {
    if (!queue.isScheduled.get() && queue.isScheduled.compareAndSet(false, true)) {
      do {
        queue.nextScheduled = scheduled.get();
      } while (!scheduled.compareAndSet(queue.nextScheduled, queue));
    }
  }

  /**
   * Moves queued records into the ring, and returns how many. Timers go first. Half of the slots
   * that they leave free is for remote clients. Call this on the sequencing thread.
   */
  public int poll() {
    // Read this first. Whatever was added before a record with such a ticket is then visible too.
    long lastTicket = tickets.get();
    if (lastTicket == moved.get()) {
      return 0;
    }
    int count = timers.drain(publisher, lastTicket, (int) ring.freeForProducers());
    int limit = (int) Math.min((ring.freeForClients() + 1) / 2, perCycle.value());
    if (limit > 0) {
      count += merge(lastTicket, limit);
    }
    moved.set(moved.get() + count);
    return count;
  }

  private int merge(long lastTicket, int limit) {
    takeScheduled();
    for (int i = 0; i < polled.size(); i++) {
      enqueue(polled.get(i), lastTicket);
    }
    int count = 0;
    while (count < limit && !oldestFirst.isEmpty()) {
      ProducerQueue queue = oldestFirst.remove();
      long ticket = oldestFirst.isEmpty() ? lastTicket : oldestFirst.element().mergedTicket;
      count += queue.drain(publisher, ticket, limit - count);
      enqueue(queue, lastTicket);
    }
    if (count == perCycle.value()) {
      perCycle.onReached();
    }
    oldestFirst.clear();
    if (idleQueues.isExceededBy(polled.size())) {
      unscheduleEmpty();
    }
    return count;
  }

  private void enqueue(ProducerQueue queue, long lastTicket) {
    queue.mergedTicket = queue.firstTicket();
    if (queue.mergedTicket <= lastTicket) {
      oldestFirst.add(queue);
    }
  }

  private void takeScheduled() {
    ProducerQueue queue = scheduled.get() == null ? null : scheduled.getAndSet(null);
    while (queue != null) {
      polled.add(queue);
      ProducerQueue next = queue.nextScheduled;
      queue.nextScheduled = null;
      queue = next;
    }
  }

  private void unscheduleEmpty() {
    for (int i = polled.size() - 1; i >= 0; i--) {
      ProducerQueue queue = polled.get(i);
      if (queue.firstTicket() == ProducerQueue.NO_TICKET) {
        ArrayListUtil.fastUnorderedRemove(polled, i);
        // The producer writes its record and then reads the flag. This thread does the reverse, so
        // at least one of the two schedules a record that arrives now.
        queue.isScheduled.set(false);
        if (queue.firstTicket() != ProducerQueue.NO_TICKET) {
          schedule(queue);
        }
      }
    }
  }
}
