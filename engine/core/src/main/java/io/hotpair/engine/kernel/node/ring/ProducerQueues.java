package io.hotpair.engine.kernel.node.ring;

import com.lmax.disruptor.Sequence;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.collections.ArrayListUtil;

/**
 * Feeds the records of other threads into the ring, from one {@link ProducerQueue} for each
 * producer. A queue schedules itself when it gets a record, so idle or abandoned producers add no
 * work to the duty cycle. No thread ever waits for another.
 *
 * <p>Each record gets a ticket, and the queues are merged in ticket order. If one record was added
 * before another, it therefore reaches the ring first, even across producers. The merge never waits
 * for a missing ticket.
 */
public final class ProducerQueues {
  private static final int INITIAL_CAPACITY = 1 << 14;
  private static final int MAX_CAPACITY = 1 << 22;

  /** Bounds the time of a duty cycle with a very large ring. */
  private static final int MAX_PER_CYCLE = 1024;

  /** Polling a few empty queues is cheaper than scheduling them again for each record. */
  private static final int IDLE_QUEUES = 16;

  private final OperationRing ring;
  private final SlotPublisher publisher;
  private final int initialCapacity;
  private final int maxCapacity;
  private final int idleQueues;
  private final Sequence tickets = new Sequence();

  /** The top of a stack of the queues that were scheduled since the last poll, or null. */
  private final AtomicReference<ProducerQueue> scheduled = new AtomicReference<>();

  /** The queues that may have records. Used on the sequencing thread. */
  private final ArrayList<ProducerQueue> polled = new ArrayList<>();

  public ProducerQueues(OperationRing ring) {
    this(ring, INITIAL_CAPACITY, MAX_CAPACITY, IDLE_QUEUES);
  }

  ProducerQueues(OperationRing ring, int initialCapacity, int maxCapacity, int idleQueues) {
    this.ring = ring;
    this.initialCapacity = initialCapacity;
    this.maxCapacity = Math.max(maxCapacity, ProducerQueue.capacityFor(ring.maxPayloadLength()));
    this.idleQueues = idleQueues;
    publisher = new SlotPublisher(ring);
  }

  /** Creates the queue of an in-process session. Thread-safe. */
  public ProducerQueue forSession(long sessionId) {
    return new ProducerQueue(this, sessionId, initialCapacity, maxCapacity);
  }

  /** Creates the queue for expired timers. It never grows, because timers wait in their table. */
  public ProducerQueue forTimers() {
    return new ProducerQueue(this, 0, initialCapacity, initialCapacity);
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
   * Moves queued records into the ring, and returns how many. Half of the free slots is left for
   * remote clients. Call this on the sequencing thread.
   */
  public int poll() {
    ProducerQueue queue = oldestExcept(null);
    int limit = queue == null ? 0 : (int) Math.min((ring.freeForClients() + 1) / 2, MAX_PER_CYCLE);
    int count = 0;
    while (queue != null && count < limit) {
      // Read the end first. The search then sees all that was added before the records up to it.
      long end = queue.end();
      ProducerQueue next = oldestExcept(queue);
      long ticket = next == null ? ProducerQueue.NO_TICKET : next.firstTicket();
      count += queue.drain(publisher, end, ticket, limit - count);
      queue = next;
    }
    if (polled.size() > idleQueues) {
      unscheduleEmpty();
    }
    return count;
  }

  /** Returns the queue with the lowest first ticket, or null if the other queues are empty. */
  private ProducerQueue oldestExcept(ProducerQueue excluded) {
    takeScheduled();
    ProducerQueue oldest = null;
    long lowest = ProducerQueue.NO_TICKET;
    for (int i = 0; i < polled.size(); i++) {
      ProducerQueue queue = polled.get(i);
      long ticket = queue == excluded ? ProducerQueue.NO_TICKET : queue.firstTicket();
      if (ticket < lowest) {
        lowest = ticket;
        oldest = queue;
      }
    }
    return oldest;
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
