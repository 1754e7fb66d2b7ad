package io.hotpair.engine.lab.simulator.plan;

import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.internal.snapshot.SnapshotSchedule;
import io.hotpair.engine.internal.storage.OutputLimits;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The storage settings that a seed draws.
 *
 * @param segmentBytes the size of a journal segment.
 * @param padding extra bytes that make a snapshot span several chunks.
 * @param threadShare the share of a node's steps in which each background thread runs.
 */
public record StorageParameters(
    SnapshotSettings snapshots,
    OutputLimits outputs,
    long segmentBytes,
    int padding,
    double threadShare) {
  private static final long NO_LIMIT = OutputLimits.NONE;
  private static final List<RetentionPolicy> POLICIES =
      Stream.of(
              Collections.nCopies(6, RetentionPolicy.DELETE),
              Collections.nCopies(3, RetentionPolicy.SPACE),
              List.of(RetentionPolicy.KEEP))
          .flatMap(List::stream)
          .toList();
  private static final int FULL_CORE = 100;
  private static final int MAX_TRANSFER_TURNS = 24;

  /** Draws the same random numbers whatever the faults, so that a failed run can be minimized. */
  static StorageParameters draw(boolean isRetentionShort, long digestInterval, SimRandom random) {
    SnapshotSchedule schedule =
        new SnapshotSchedule(
            sometimes(isRetentionShort, 16, 400, 0, random),
            sometimes(isRetentionShort, 4_000, 100_000, 0, random),
            sometimes(isRetentionShort, 1_000_000_000, 30_000_000_000L, 0, random),
            sometimes(isRetentionShort, 8, 100, 0, random),
            digestInterval);
    long historyBytes = sometimes(isRetentionShort, 4_000, 200_000, 0, random);
    SnapshotSettings snapshots =
        new SnapshotSettings(
            schedule,
            random.below(4),
            FULL_CORE,
            1 + random.below(2),
            random.oneOf(POLICIES),
            null,
            historyBytes,
            random.scaled(1, 200),
            0,
            true);
    long ownBytes = sometimes(isRetentionShort, 2_000, 100_000, NO_LIMIT, random);
    boolean isHistory = random.happens(0.3);
    OutputLimits outputs =
        new OutputLimits(
            isHistory ? (historyBytes == 0 ? NO_LIMIT : historyBytes) : ownBytes,
            sometimes(isRetentionShort, 16, 500, NO_LIMIT, random),
            isHistory);
    return new StorageParameters(
        snapshots,
        outputs,
        random.scaled(100, 4_000),
        (int) sometimes(true, 8, random.happens(0.1) ? 600_000 : 40_000, 0, random),
        random.between(0.05, 0.4));
  }

  /**
   * Returns these settings with snapshots that a replica can fetch under load. The primary holds
   * only so many records for it, and a slower transfer would start over for ever.
   */
  StorageParameters fetchableWith(DrawnCapacities capacities) {
    long perCycle =
        capacities.of(Capacity.SNAPSHOT_CHUNK_BYTES)
            * capacities.of(Capacity.SNAPSHOT_CHUNKS_PER_CYCLE);
    long perTurn = Math.min(perCycle, capacities.of(Capacity.SNAPSHOT_WINDOW_BYTES));
    int fetchable = (int) Math.min(padding, MAX_TRANSFER_TURNS * perTurn);
    return new StorageParameters(snapshots, outputs, segmentBytes, fetchable, threadShare);
  }

  /** Returns whether a limit of the output log is one that a run can reach. */
  public static boolean isLimit(long value) {
    return value != NO_LIMIT;
  }

  private static long sometimes(
      boolean isAllowed, long least, long greatest, long otherwise, SimRandom random) {
    long value = random.scaled(least, greatest);
    return random.happens(0.5) && isAllowed ? value : otherwise;
  }
}
