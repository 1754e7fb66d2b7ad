package io.hotpair.engine.kernel.node.catchup;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.NodeIds;

/**
 * Tracks the records that the primary must not prune because joining replicas still need them. Each
 * such replica has a <em>hold</em> on the records from a given sequence on.
 *
 * <p>A replica requests nothing while it verifies or restores a snapshot, which can take minutes. A
 * hold therefore lasts from the replica's first request until the replica has caught up or its
 * heartbeats stop. A hold is <em>advancing</em> while the replica has done some work within the
 * same timeout. Used on the sequencing thread.
 */
final class CatchUpHolds {

  private final Hold[] holds = new Hold[NodeIds.MAX];
  private final Limit timeoutNs;
  private int active;
  private boolean isAnyJoining;
  private long advancingFrom = Long.MAX_VALUE;

  private static final class Hold {
    private long from;
    private long requestedFrom;
    private long requestedTo;
    private long heardAtNs;
    private boolean isHeard;
    private long work;
    private long workedAtNs;
    private boolean hasWorked = true;
    private boolean isPulling;
  }

  CatchUpHolds(Limit timeoutNs) {
    this.timeoutNs = timeoutNs;
  }

  /**
   * Protects the records after a snapshot from pruning, because a replica is fetching that
   * snapshot.
   */
  void onSnapshotRequest(int nodeId, long sequence) {
    Hold hold = holdOf(nodeId);
    hold.from = sequence + 1;
    hold.requestedFrom = sequence + 1;
    hold.requestedTo = sequence;
    hold.isPulling = false;
  }

  /**
   * Updates which records are kept for a replica, after the replica has requested a range of
   * records.
   */
  void onRecordsRequest(int nodeId, long from, long to, boolean isPulling) {
    boolean isFirst = holds[nodeId] == null;
    Hold hold = holdOf(nodeId);
    // Requests overlap in time: the previous range may not have arrived completely.
    hold.from = isFirst ? from : Math.min(from, hold.requestedFrom);
    hold.requestedFrom = from;
    hold.requestedTo = to;
    hold.isPulling = isPulling;
  }

  private Hold holdOf(int nodeId) {
    if (holds[nodeId] == null) {
      holds[nodeId] = new Hold();
      active++;
    }
    holds[nodeId].isHeard = true;
    return holds[nodeId];
  }

  /**
   * Notes that a replica is alive, so that the records it needs stay protected from pruning.
   *
   * @param work a number that changes while the replica's join advances.
   */
  void onHeartbeat(int nodeId, long work) {
    Hold hold = holds[nodeId];
    if (hold != null) {
      hold.isHeard = true;
      hold.hasWorked |= work != hold.work;
      hold.work = work;
    }
  }

  /**
   * Handles a replica's append position. If the replica has caught up, its records are no longer
   * protected from pruning.
   */
  void onAppended(int nodeId, long sequence, long primaryLastSequence) {
    Hold hold = holds[nodeId];
    // Records beyond what it requested came from the live stream.
    if (hold != null && (sequence > hold.requestedTo || sequence >= primaryLastSequence)) {
      release(nodeId);
    }
  }

  private void release(int nodeId) {
    assert holds[nodeId] != null && active > 0 : "a hold is released once";
    holds[nodeId] = null;
    active--;
  }

  /**
   * Stops protecting records for replicas that have been silent for too long. If this node is no
   * longer an aligned member, stops protecting all records.
   *
   * @return the sequence of the first protected record, or {@link Long#MAX_VALUE} if there is none.
   */
  long poll(boolean isMember, long nowNs) {
    isAnyJoining = false;
    advancingFrom = Long.MAX_VALUE;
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
      if (hold.hasWorked) {
        hold.hasWorked = false;
        hold.workedAtNs = nowNs;
      }
      if (isMember && !timeoutNs.isExceededBy(nowNs - hold.heardAtNs)) {
        least = Math.min(least, hold.from);
        isAnyJoining |= !hold.isPulling;
        if (!timeoutNs.isExceededBy(nowNs - hold.workedAtNs)) {
          advancingFrom = Math.min(advancingFrom, hold.from);
        }
      } else {
        release(nodeId);
      }
    }
    return least;
  }

  /**
   * Returns whether the last poll has found a hold that is not an inactive node's permanent one.
   */
  boolean isAnyJoining() {
    return isAnyJoining;
  }

  /**
   * Returns the first record of the advancing holds at the last poll, or {@link Long#MAX_VALUE}.
   */
  long advancingFrom() {
    return advancingFrom;
  }
}
