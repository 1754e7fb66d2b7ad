package io.hotpair.engine.kernel.watchdog.suspicion;

/**
 * Measures how long a member's network has held up commits (N3). A busy or stalled node also falls
 * behind, so time counts only while the members send heartbeats and the standby has nothing to do.
 * A record that waits for its fsync has arrived (D3).
 */
final class LinkWatch {
  /** A link that carries this much within the timeout is busy rather than bad. */
  static final int BUSY_BYTES = 64 << 10;

  /** The primary's append position when the wait began. */
  private long awaited;

  private int receivedBefore;
  private long committedBefore;
  private long waitedNs;

  void restart() {
    awaited = 0;
    waitedNs = 0;
  }

  /**
   * Returns how long a standby has waited for records, or the primary for that standby's acks.
   *
   * @param stepNs the time since the last call in which both nodes were running.
   * @param silenceNs the silence after which the primary counts as not receiving the standby.
   */
  long ofStandby(NodeReport standby, NodeReport primary, long stepNs, long silenceNs) {
    boolean isHeard = primary.peerSilentNs(standby.nodeId()) < silenceNs;
    boolean isBusy = ((standby.receivedBytes() - receivedBefore) & Integer.MAX_VALUE) >= BUSY_BYTES;
    if (primary.committed() >= awaited || (isHeard && (standby.appended() >= awaited || isBusy))) {
      awaited = primary.held();
      receivedBefore = standby.receivedBytes();
      waitedNs = 0;
    } else if (!isHeard || standby.applied() >= standby.committed()) {
      waitedNs += stepNs;
    }
    return waitedNs;
  }

  /**
   * Returns how long a primary has received nothing. A heartbeat that follows a pause reports
   * silence too, but a primary that commits is receiving acks.
   */
  long ofPrimary(NodeReport primary, boolean isDeaf, long stepNs) {
    waitedNs = isDeaf && primary.committed() == committedBefore ? waitedNs + stepNs : 0;
    committedBefore = primary.committed();
    return waitedNs;
  }
}
