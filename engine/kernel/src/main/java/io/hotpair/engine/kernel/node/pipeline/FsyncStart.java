package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.journal.Journal;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when a node may begin its next fsync, if fsyncs overlap (D1). Used on the sequencing
 * thread.
 *
 * <p>A standby first sends its answers. The primary's ack arrives just ahead of its next records,
 * so the answers would otherwise always wait for two fsyncs.
 *
 * <p>A primary with a slow disk first lets its standbys finish their fsync. Records that it sent
 * sooner would only wait there, and a standby that has once fallen behind would stay behind.
 */
@NullMarked
final class FsyncStart {
  /** A slow service must not stop the journal, or the standby would seem to be stuck. */
  private static final long ANSWERS_NS = 5_000_000;

  /** An idle thread cannot keep a shorter limit, and a fast disk has little to gain. */
  private static final long SHORTEST_LIMIT_NS = 1_000_000;

  private final OperationRing ring;
  private final ReplicaProtocol protocol;
  private final CommitStage commitStage;
  private final Journal journal;
  private final PeerOutput output;
  private long standbysNs;
  private boolean isWaiting;
  private long sinceNs;

  FsyncStart(
      OperationRing ring, ReplicaProtocol protocol, CommitStage commitStage, NodePorts ports) {
    this.ring = ring;
    this.protocol = protocol;
    this.commitStage = commitStage;
    journal = ports.journal();
    output = ports.network();
  }

  /**
   * Notes how long a primary's fsync has taken. The wait for the standbys is at most half of that.
   */
  void onOverlapped(long fsyncNs) {
    standbysNs = fsyncNs / 2 >= SHORTEST_LIMIT_NS ? fsyncNs / 2 : 0;
  }

  /** Returns whether the published slots must wait. */
  boolean isHoldingBack(long nowNs) {
    sinceNs = isWaiting ? sinceNs : nowNs;
    isWaiting =
        protocol.forced().isAwaitingPrimary()
            && ring.lastPublished() > ring.journaled().get()
            && (protocol.role() == NodeRole.HOT
                ? areAnswersDue(nowNs - sinceNs)
                : areStandbysBusy(nowNs - sinceNs));
    return isWaiting;
  }

  boolean isWaiting() {
    return isWaiting;
  }

  private boolean areAnswersDue(long waitedNs) {
    commitStage.poll();
    if (ring.applied().get() < ring.committed().get() && waitedNs < ANSWERS_NS) {
      return true;
    }
    output.flushAll(); // this thread may run the media driver
    return false;
  }

  private boolean areStandbysBusy(long waitedNs) {
    return waitedNs < standbysNs
        && protocol.committed() < journal.lastSequence()
        && protocol.mayOverlapFsyncs();
  }
}
