package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ring.ProducerQueue;
import io.hotpair.engine.kernel.state.TimerTable;
import io.hotpair.journal.sbe.RecordKind;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Queues the service's expired timers for sequencing on the primary. Expiry is measured in
 * replicated time. Runs on the apply thread.
 *
 * <p>Queued timers enter the ring before anything else, so only the limit on the timers in flight
 * decides how they share the service with operations (L6). The limit is low, and rises while the
 * timers fall behind. It always leaves some slots to the operations.
 */
public final class TimerFeed {

  /** A backlog of operations must not push the timers' share of the ring down. */
  private static final int IN_FLIGHT_PER_WAITING_RECORD = 4;

  private static final int MIN_SLOTS_FOR_OPERATIONS = 4;
  private static final int SLOTS_PER_SLOT_FOR_OPERATIONS = 1024;

  /** In a tiny ring, four slots leave the timers too little room to make up a backlog. */
  private static final int SMALL_RING_SHARE = 24;

  private final LongSupplier backlog;
  private final TimerTable timers;
  private final SharedRole sharedRole;
  private final NodeClocks clocks;
  private final ReplicatedClock clock;
  private final TimerTable.DueHandler due;
  private final Limit usualInFlight;
  private final int maxInFlight;
  private final AtomicInteger inFlight = new AtomicInteger();
  private long sequencingEpoch;
  private long applied;
  private long queuedTimers;

  /** The number of pending timers at the last poll. */
  private int pending;

  /** How many timers were added to the table while expired ones had to wait. */
  private long arrears;

  /**
   * Creates the feed.
   *
   * @param slots the number of slots that clients and timers share.
   * @param backlog supplies the number of records that wait in the ring.
   */
  public TimerFeed(
      ProducerQueue queue,
      int slots,
      LongSupplier backlog,
      TimerTable timers,
      SharedRole sharedRole,
      NodeClocks clocks,
      Limit usualInFlight) {
    this.usualInFlight = usualInFlight;
    this.backlog = backlog;
    this.timers = timers;
    this.sharedRole = sharedRole;
    this.clocks = clocks;
    clock = new ReplicatedClock(clocks.wall(), clocks.monotonic().nanoTime());
    int least = Math.max(1, Math.min(MIN_SLOTS_FOR_OPERATIONS, slots / SMALL_RING_SHARE));
    maxInFlight = slots - Math.max(least, slots / SLOTS_PER_SLOT_FOR_OPERATIONS);
    UnsafeBuffer deadline = new UnsafeBuffer(new byte[Long.BYTES]);
    due =
        (correlationId, deadlineNs) -> {
          deadline.putLong(0, deadlineNs);
          return queue.offer(RecordKind.TIMER, correlationId, deadline, Long.BYTES);
        };
  }

  /**
   * Queues expired timers, given the sequence and timestamp of the last applied record.
   *
   * @param appliedTimers how many of the queued timers have been applied so far.
   */
  public int poll(long sequence, long timestampNs, long appliedTimers) {
    long epoch = sharedRole.sequencingEpoch();
    if (epoch != sequencingEpoch && epoch != 0) {
      timers.rearm();
    }
    // The table cannot tell this number, because a rescheduled timer's record keeps its slot.
    int waiting = epoch == sequencingEpoch ? (int) Math.max(0, queuedTimers - appliedTimers) : 0;
    sequencingEpoch = epoch;
    int count = epoch == 0 || timers.size() == 0 ? 0 : queueExpired(sequence, timestampNs, waiting);
    pending = timers.size();
    queuedTimers = appliedTimers + waiting + count;
    if (inFlight.getPlain() != waiting + count) {
      inFlight.setRelease(waiting + count);
    }
    return count;
  }

  private int queueExpired(long sequence, long timestampNs, int waiting) {
    int growth = Math.max(0, timers.size() - pending);
    // A poll then takes about as long as the records before it, which bounds the duty cycle.
    long turn = usualInFlight.value() + 2 * Math.min(sequence - applied + growth, maxInFlight);
    if (sequence != applied) {
      applied = sequence;
      clock.onRecord(timestampNs);
    }
    clock.onTime(clocks.monotonic().nanoTime());

    long usual =
        Math.max(
            usualInFlight.value(), IN_FLIGHT_PER_WAITING_RECORD * (backlog.getAsLong() - waiting));
    long room = Math.min(usual + arrears + growth, maxInFlight) - waiting;
    int count = timers.pollDue(clock.time(), due, (int) Math.min(turn, room));
    if (count > 0 && waiting + count >= usualInFlight.value()) {
      usualInFlight.onReached();
    }
    arrears =
        count < room && count < turn
            ? Math.min(arrears, waiting + count)
            : Math.min(arrears + growth, maxInFlight);
    return count;
  }

  /** Returns how many timers are queued or in the ring. Thread-safe. */
  public int inFlight() {
    return inFlight.getAcquire();
  }
}
