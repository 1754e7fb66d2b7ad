package io.hotpair.engine.internal.catchup;

import io.hotpair.engine.internal.protocol.NodeIds;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the records that the primary must not prune because joining replicas still need them.
 *
 * <p>A replica requests nothing while it verifies or restores a snapshot, which can take minutes. A
 * hold therefore lasts from the replica's first request until it has caught up, as long as its
 * heartbeats arrive. Used on the sequencing thread.
 */
final class CatchUpHolds {
  /** Long enough for a replica to be restarted and to resume its transfer. */
  static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

  private final Hold[] holds = new Hold[NodeIds.MAX];
  private int active;

  private static final class Hold {
    private long from;
    private long requestedFrom;
    private long requestedTo;
    private long heardAtNs;
    private boolean isHeard;
  }

  /** Holds the records that follow the snapshot which a replica is fetching. */
  void onSnapshotRequest(int nodeId, long sequence) {
    Hold hold = holdOf(nodeId);
    hold.from = sequence + 1;
    hold.requestedFrom = sequence + 1;
    hold.requestedTo = sequence;
  }

  /** Moves a replica's hold to the range of records that it has requested. */
  void onRecordsRequest(int nodeId, long from, long to) {
    boolean isFirst = holds[nodeId] == null;
    Hold hold = holdOf(nodeId);
    // Requests overlap in time: the previous range may not have arrived completely.
    hold.from = isFirst ? from : Math.min(from, hold.requestedFrom);
    hold.requestedFrom = from;
    hold.requestedTo = to;
  }

  private Hold holdOf(int nodeId) {
    if (holds[nodeId] == null) {
      holds[nodeId] = new Hold();
      active++;
    }
    holds[nodeId].isHeard = true;
    return holds[nodeId];
  }

  /** Extends a replica's hold because the replica is alive. */
  void onHeartbeat(int nodeId) {
    if (holds[nodeId] != null) {
      holds[nodeId].isHeard = true;
    }
  }

  /** Handles a replica's append position, and releases its hold if it has caught up. */
  void onAppended(int nodeId, long sequence, long primaryLastSequence) {
    Hold hold = holds[nodeId];
    // Records beyond what it requested came from the live stream.
    if (hold != null && (sequence > hold.requestedTo || sequence >= primaryLastSequence)) {
      release(nodeId);
    }
  }

  private void release(int nodeId) {
    holds[nodeId] = null;
    active--;
  }

  /**
   * Ends the holds of silent replicas, or all holds if this node is no longer the primary.
   *
   * @return the first record that is held, or {@link Long#MAX_VALUE}.
   */
  long poll(boolean isPrimary, long nowNs) {
    long least = Long.MAX_VALUE;
    for (int nodeId = 0; active > 0 && nodeId < holds.length; nodeId++) {
      Hold hold = holds[nodeId];
      if (hold == null) {
        continue;
      }
      if (hold.isHeard) {
        hold.isHeard = false;
        hold.heardAtNs = nowNs;
      }
      if (isPrimary && nowNs - hold.heardAtNs <= TIMEOUT_NS) {
        least = Math.min(least, hold.from);
      } else {
        release(nodeId);
      }
    }
    return least;
  }
}
