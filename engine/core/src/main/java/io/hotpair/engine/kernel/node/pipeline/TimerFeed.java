package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ring.ProducerQueue;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.TimerTable;
import io.hotpair.journal.sbe.RecordKind;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Queues the service's expired timers for sequencing on the primary. Expiry is measured in
 * replicated time. Runs on the apply thread.
 */
public final class TimerFeed {
  private static final int LIMIT = 16;

  /** If many timers expire together, an operation waits behind at most this many of them. */
  private static final int MAX_IN_FLIGHT = 512;

  private final ReplicatedState state;
  private final SharedRole sharedRole;
  private final NodeClocks clocks;
  private final ReplicatedClock clock;
  private final TimerTable.DueHandler due;
  private long sequencingEpoch;
  private long applied;

  public TimerFeed(
      ProducerQueue queue, ReplicatedState state, SharedRole sharedRole, NodeClocks clocks) {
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
    int room = MAX_IN_FLIGHT - state.timers().reported();
    return state.timers().pollDue(clock.time(), due, Math.min(LIMIT, room));
  }
}
