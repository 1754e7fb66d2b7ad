package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ring.ProducerQueue;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.TimerTable;
import io.hotpair.journal.sbe.RecordKind;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Queues the service's expired timers for sequencing on the primary. Expiry is measured in
 * replicated time. Runs on the apply thread.
 */
public final class TimerFeed {
  private static final int LIMIT = 16;

  /** If many timers expire together, an operation waits behind only this many of them. */
  private static final int IN_FLIGHT = 512;

  /** A backlog raises that limit, because its operations may keep scheduling timers. */
  private static final int IN_FLIGHT_PER_WAITING_RECORD = 4;

  private final LongSupplier backlog;
  private final ReplicatedState state;
  private final SharedRole sharedRole;
  private final NodeClocks clocks;
  private final ReplicatedClock clock;
  private final TimerTable.DueHandler due;
  private long sequencingEpoch;
  private long applied;

  /** {@code backlog} supplies the number of records that wait in the ring. */
  public TimerFeed(
      ProducerQueue queue,
      LongSupplier backlog,
      ReplicatedState state,
      SharedRole sharedRole,
      NodeClocks clocks) {
    this.backlog = backlog;
    this.state = state;
    this.sharedRole = sharedRole;
    this.clocks = clocks;
    clock = new ReplicatedClock(clocks.wall(), clocks.monotonic().nanoTime());
    UnsafeBuffer deadline = new UnsafeBuffer(new byte[Long.BYTES]);
    due =
        (correlationId, deadlineNs) -> {
          deadline.putLong(0, deadlineNs);
          return queue.offer(RecordKind.TIMER, correlationId, deadline, Long.BYTES);
        };
  }

  /** Queues expired timers, given the sequence and timestamp of the last applied record. */
  public int poll(long sequence, long timestampNs) {
    long epoch = sharedRole.sequencingEpoch();
    if (epoch == 0) {
      sequencingEpoch = 0;
      return 0;
    }
    if (epoch != sequencingEpoch) {
      sequencingEpoch = epoch;
      state.timers().rearm();
    }
    if (state.timers().size() == 0) {
      return 0;
    }
    if (sequence != applied) {
      applied = sequence;
      clock.onRecord(timestampNs);
    }
    clock.onTime(clocks.monotonic().nanoTime());
    return state.timers().pollDue(clock.time(), due, (int) Math.min(LIMIT, room()));
  }

  private long room() {
    int inFlight = state.timers().reported();
    long others = backlog.getAsLong() - inFlight;
    return Math.max(IN_FLIGHT, IN_FLIGHT_PER_WAITING_RECORD * others) - inFlight;
  }
}
