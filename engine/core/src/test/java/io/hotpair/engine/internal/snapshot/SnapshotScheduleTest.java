package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.snapshot.SnapshotStore.Newest;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {
  private final SnapshotSchedule schedule = new SnapshotSchedule(0, 0, 0, 200, 100);

  @Test
  void shouldSnapshotWhenAReplayWouldCostMore() {
    Limit perRecord = Capacities.PRODUCTION.get(Capacity.SNAPSHOT_BYTES_PER_RECORD);
    Newest none = new Newest(0, 0, perRecord);
    assertFalse(schedule.isReplayLong(199, none));
    assertTrue(schedule.isReplayLong(200, none));
    Newest large = new Newest(1, 64 * 300, perRecord);
    assertFalse(schedule.isReplayLong(299, large));
    assertTrue(schedule.isReplayLong(300, large));
  }

  @Test
  void shouldLetASnapshotFallBehindByTheTargetOrHalfOfWhatALargeOneIsWorth() {
    Limit perRecord = Capacities.PRODUCTION.get(Capacity.SNAPSHOT_BYTES_PER_RECORD);
    Newest none = new Newest(0, 0, perRecord);
    assertFalse(schedule.isReplayOverdue(199, none));
    assertTrue(schedule.isReplayOverdue(200, none));
    Newest large = new Newest(1, 64 * 1_000, perRecord);
    assertFalse(schedule.isReplayOverdue(499, large));
    assertTrue(schedule.isReplayOverdue(500, large));
    assertFalse(new SnapshotSchedule(0, 0, 0, 0, 100).isReplayOverdue(1 << 30, none));
  }
}
