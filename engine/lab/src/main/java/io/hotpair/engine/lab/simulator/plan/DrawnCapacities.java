package io.hotpair.engine.lab.simulator.plan;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/**
 * The value of each {@link Capacity} in one cluster. A run is too short to reach most real ones.
 */
public final class DrawnCapacities {
  static final DrawnCapacities PRODUCTION = new DrawnCapacities(Map.of());

  private static final long MS = 1_000_000;

  /** The share of runs in which all capacities are those of production. */
  private static final double UNCHANGED = 0.05;

  /** These set the rate at which a snapshot reaches a joining replica. */
  private static final Set<Capacity> TRANSFER =
      Set.of(
          Capacity.SNAPSHOT_CHUNK_BYTES,
          Capacity.SNAPSHOT_CHUNKS_PER_CYCLE,
          Capacity.SNAPSHOT_WINDOW_BYTES,
          Capacity.SNAPSHOT_FSYNC_BYTES);

  private final Map<Capacity, Long> changed;

  /**
   * The tiny values of a capacity. Below them, a healthy cluster would miss the runs' deadlines.
   */
  private record Range(long least, long greatest, boolean isPowerOfTwo) {
    long draw(long upTo, SimRandom random) {
      long value = Math.min(upTo, random.scaled(least, isPowerOfTwo ? 2 * upTo : upTo + 1));
      return isPowerOfTwo ? Long.highestOneBit(value) : value;
    }
  }

  private DrawnCapacities(Map<Capacity, Long> changed) {
    this.changed = changed;
  }

  /** Tiny values hide each other, so their share differs between runs. */
  static DrawnCapacities draw(boolean leaksNames, SimRandom random) {
    double tinyShare = random.between(0.2, 0.8);
    if (random.happens(UNCHANGED)) {
      return PRODUCTION;
    }
    Map<Capacity, Long> values = new EnumMap<>(Capacity.class);
    for (Capacity capacity : Capacity.values()) {
      Range tiny = tinyRangeOf(capacity);
      if (random.happens(tinyShare)) {
        values.put(capacity, tiny.draw(tiny.greatest(), random));
      } else if (random.happens(0.3)) {
        values.put(capacity, tiny.draw(capacity.production(), random));
      }
    }
    if (leaksNames) {
      values.remove(Capacity.SESSION_NAMES);
    }
    DrawnCapacities drawn = new DrawnCapacities(values);
    long halfSlab = drawn.of(Capacity.PACK_SLAB_BYTES) / 2;
    if (drawn.of(Capacity.OUTPUT_PACK_BYTES) > halfSlab) {
      values.put(Capacity.OUTPUT_PACK_BYTES, halfSlab);
    }
    return drawn;
  }

  DrawnCapacities withProductionTransfers() {
    if (changed.isEmpty()) {
      return this;
    }
    Map<Capacity, Long> values = new EnumMap<>(changed);
    values.keySet().removeAll(TRANSFER);
    return new DrawnCapacities(values);
  }

  private static Range tinyRangeOf(Capacity capacity) {
    return switch (capacity) {
      case SLOT_BYTES -> powersOfTwo(64, 128);
      case RUN_BYTES -> range(32, 600);
      case BATCH_BYTES -> range(32, 600);
      case RECORDS_PER_CLOCK_READ -> range(1, 4);
      case LEAST_HISTORY_BYTES -> range(500, 8_000);
      case HISTORY_SNAPSHOTS -> range(1, 3);
      case FSYNC_GROUP_RECORDS -> range(1, 8);
      case COMMITS_PER_CYCLE -> range(2, 16);
      case APPLY_BACKLOG -> range(1, 16);
      case KEPT_DIGESTS -> range(2, 8);
      case STORED_DIGESTS -> range(4, 16);
      case HELD_OUTPUT_BYTES -> range(1, 500);
      case TIMERS_IN_FLIGHT -> range(1, 8);
      case PRODUCER_QUEUE_BYTES -> powersOfTwo(64, 256);
      case PRODUCER_QUEUE_MAX_BYTES -> powersOfTwo(512, 2048);
      case PRODUCED_PER_CYCLE -> range(1, 4);
      case IDLE_PRODUCERS -> range(1, 1);
      case WAITING_REQUESTS -> powersOfTwo(2, 16);
      case REQUESTS_INDEXED_PER_CALL -> range(1, 16);
      case DRAINED_PER_CYCLE -> range(1, 8);
      case TRIMMED_PER_CYCLE -> range(1, 8);
      case LINK_CONFIRMATION_NS -> range(MS, 50 * MS);
      case RELAY_DELAY_NS -> range(2 * MS, 8 * MS);
      case RELAY_SCAN -> range(2, 16);
      case RELAYED_PER_CYCLE -> range(1, 8);
      case RELAYED_OPENINGS -> range(1, 2);
      case ANSWER_ACK_BYTES -> powersOfTwo(256, 256);
      case REFUSED_MESSAGES -> range(1, 1);
      case REFUSED_KEEP_NS -> range(MS / 10, 2 * MS);
      case QUERY_WINDOW -> powersOfTwo(2, 8);
      case REFUSED_CLIENTS -> range(1, 1);
      case NOTIFIED_CLIENTS -> range(1, 1);
      case STATED_ADDRESSES -> range(2, 2);
      case RESENT_PER_POLL -> range(2, 16);
      case REPLY_CACHE_BYTES -> range(64, 1024);
      case REPLY_BUDGET_BYTES -> range(1024, 8192);
      case CLOSED_SESSIONS -> powersOfTwo(2, 4);
      // The clients use three names, and abandon one if they crash while they release it.
      case SESSION_NAMES -> range(6, 10);
      case SNAPSHOT_IDS_PER_FRAME -> range(1, 3);
      case MARK_INTERVAL -> powersOfTwo(8, 32);
      case CATCH_UP_FRAMES_PER_CYCLE -> range(2, 8);
      case CATCH_UP_IDLE_NS -> range(MS, 50 * MS);
      case CATCH_UP_HOLD_NS -> range(10 * MS, 200 * MS);
      case SNAPSHOT_CHUNK_BYTES -> range(64, 2000);
      case SNAPSHOT_CHUNKS_PER_CYCLE -> range(1, 3);
      case SNAPSHOT_IDLE_NS -> range(MS, 50 * MS);
      case SNAPSHOT_WINDOW_BYTES -> range(256, 8000);
      case SNAPSHOT_BYTES_PER_RECORD -> range(8, 256);
      case OUTPUT_WINDOW -> range(16, 64);
      case INSTALL_STEPS -> range(1, 8);
      case SNAPSHOT_FSYNC_BYTES -> range(256, 8000);
      case SNAPSHOT_STEP_RECORDS -> range(8, 64);
      case OUTPUT_PACK_BYTES -> range(32, 600);
      case PACK_SLAB_BYTES -> powersOfTwo(2048, 4096);
      case OUTPUTS_PER_CYCLE -> range(1, 16);
      case SUBSCRIBER_SILENCE_NS -> range(1_100 * MS, 1_300 * MS);
      case OUTPUTS_FROM_PACKS -> range(2, 64);
      case LAGGING_READS_PER_TURN -> range(32, 128);
      case LAGGING_SINGLE_READS -> range(1, 8);
      case LAGGING_SKIPPED -> range(1, 2);
      case LAGGING_NEAR_END -> range(1, 32);
      case READS_PER_SEEK -> range(1, 4);
      case SEARCH_READS_PER_TURN -> range(8, 16);
      case COMPARED_OUTPUTS -> powersOfTwo(1, 16);
      // Each node of the source sends every output, and the link must outpace the clients.
      case LINK_FRAMES_PER_POLL -> range(4, 8);
      case LINK_BURST -> range(1, 4);
      case LINK_HOLD_STEPS -> range(1, 4);
      case LINK_SEARCH_NS -> range(MS, 50 * MS);
    };
  }

  private static Range range(long least, long greatest) {
    return new Range(least, greatest, false);
  }

  private static Range powersOfTwo(long least, long greatest) {
    return new Range(least, greatest, true);
  }

  public long of(Capacity capacity) {
    return changed.getOrDefault(capacity, capacity.production());
  }

  @Override
  public String toString() {
    return changed.toString();
  }
}
