package io.hotpair.engine.internal.status;

import io.hotpair.engine.internal.counters.CounterName;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The apply position of a running node.
 *
 * @param applied the last record that the node has applied. That record is committed (P5), and its
 *     outputs are in the output log.
 * @param outputs the position of the node's last output at about that time. The log may go further.
 * @param currentAt the cluster's time up to which the node has applied every committed record. Null
 *     if the node is recovering, catching up or partitioned.
 * @param firstRecord the first record that the node has not pruned, even if its file is deleted.
 * @param firstOutput the same for the output log. Both are {@link #UNKNOWN} without a counter.
 */
public record NodePosition(
    long applied, long outputs, @Nullable Instant currentAt, long firstRecord, long firstOutput) {
  /** Makes whatever a node's directory lacks count as pruned. */
  public static final long UNKNOWN = Long.MAX_VALUE;

  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
  private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * Reads the position from the counters of the node that is running in a directory. The counters
   * are needed because the node's files do not show which records are committed.
   */
  public static Optional<NodePosition> ofRunningNode(Path directory) {
    return await(
        () -> {
          LockSupport.parkNanos(POLL_INTERVAL_NS);
          return ProcessState.of(directory).stream()
              .filter(process -> process.isNode() && process.process().isAlive())
              .map(ProcessState::own)
              .findFirst();
        },
        SystemNanoClock.INSTANCE);
  }

  /**
   * Waits until a node has heard from its cluster, and has applied all that was committed by then.
   * One reading is not enough: a partitioned node keeps its role, and a busy one always lags a
   * little.
   */
  static Optional<NodePosition> await(Supplier<Optional<NodeStatus>> readings, NanoClock clock) {
    long startNs = clock.nanoTime();
    long needed = Long.MAX_VALUE;
    Instant time = null;
    for (Optional<NodeStatus> next = readings.get(); next.isPresent(); next = readings.get()) {
      NodeStatus node = next.get();
      long waitedNs = clock.nanoTime() - startNs;
      long silentNs = silentNs(node);
      long counterAgeNs = node.value(CounterName.SILENT_NS);
      if (time == null && silentNs < waitedNs - counterAgeNs) {
        time = node.clusterTime().minusNanos(silentNs + counterAgeNs);
        // A hot standby answers a record before the primary learns that it is committed.
        needed =
            Math.max(node.value(CounterName.CLUSTER_COMMITTED), node.value(CounterName.APPENDED));
      }
      long applied = node.known(CounterName.APPLIED).orElse(0);
      if (applied >= needed || waitedNs >= TIMEOUT_NS) {
        return Optional.of(
            new NodePosition(
                applied,
                node.known(CounterName.OUTPUTS).orElse(0),
                applied >= needed ? time : null,
                node.known(CounterName.FIRST_SEQUENCE).orElse(UNKNOWN),
                node.known(CounterName.FIRST_OUTPUT).orElse(UNKNOWN)));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the time since the node last knew its view to be current. All members together can
   * confirm a view, so backups continue while the watchdog is down.
   */
  private static long silentNs(NodeStatus node) {
    if (!node.isServing() && !node.state().equals("observing")) {
      return Long.MAX_VALUE;
    }
    return Math.min(
        Math.max(
            node.value(CounterName.WATCHDOG_SILENT_NS), node.value(CounterName.PRIMARY_SILENT_NS)),
        node.known(CounterName.MEMBERS_SILENT_NS).orElse(Long.MAX_VALUE));
  }
}
