package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.state.RecordNumbers;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.service.SimTimers;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import java.util.Collections;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that a due timer waits about as long as an operation does (L6). Faults can stop the clock
 * and the cluster, so the wait is measured in the operations that overtake the timer.
 */
final class TimerChecks {
  /** A few times the ring, which may be full of operations when the timer expires. */
  private static final double OVERTAKING_PER_SLOT = 200.0 / 64;

  private final int maxOvertaking;

  // For each committed record, its timestamp and the number of operations up to it.
  private final LongArrayList timestamps = new LongArrayList();
  private final LongArrayList operations = new LongArrayList();

  TimerChecks(int ringSize) {
    maxOvertaking = (int) (OVERTAKING_PER_SLOT * ringSize);
  }

  /** Takes the next record of the history, which may replace records that were lost. */
  void onCommitted(byte[] bytes) {
    RecordFlyweight record = new RecordFlyweight().wrap(new UnsafeBuffer(bytes), 0, bytes.length);
    while (timestamps.size() >= record.sequence()) {
      timestamps.removeAt(timestamps.size() - 1);
      operations.removeAt(operations.size() - 1);
    }
    long before = operations.isEmpty() ? 0 : operations.getLong(operations.size() - 1);
    timestamps.addLong(record.timestampNs());
    operations.addLong(before + (record.kind() == RecordKind.OPERATION ? 1 : 0));
    long scheduledAt =
        record.kind() == RecordKind.TIMER
            ? SimTimers.scheduledAt(RecordNumbers.storedTimerId(record))
            : 0;
    // Too many have overtaken the timer if this operation already followed its deadline.
    int index = Collections.binarySearch(operations, before - maxOvertaking);
    if (scheduledAt > 0
        && index >= 0
        && timestamps.getLong(index)
            > timestamps.getLong((int) scheduledAt - 1) + SimTimers.DELAY_NS) {
      throw new Violation(
          "timers-do-not-starve",
          "about "
              + maxOvertaking
              + " operations or more overtook the timer of record "
              + scheduledAt);
    }
  }
}
