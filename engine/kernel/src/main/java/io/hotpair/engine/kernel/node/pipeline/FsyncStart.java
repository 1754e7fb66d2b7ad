package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.journal.Journal;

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

  /**
   * Decides whether the published slots must wait. A hot standby first commits what it can, and
   * flushes its answers when the wait ends.
   */
  void poll(long nowNs) {
    if (!isWaiting) {
      sinceNs = nowNs;
    }
    long waitedNs = nowNs - sinceNs;
    if (!protocol.forced().isAwaitingPrimary() || ring.lastPublished() <= ring.journaled().get()) {
      isWaiting = false;
    } else if (protocol.role() == NodeRole.HOT) {
      commitStage.poll();
      isWaiting = areAnswersDue(waitedNs);
      if (!isWaiting) {
        output.flushAll(); // this thread may run the media driver
      }
    } else {
      isWaiting = areStandbysBusy(waitedNs);
    }
  }

  /** Returns whether the last {@link #poll} held the published slots back. */
  boolean isWaiting() {
    return isWaiting;
  }

  private boolean areAnswersDue(long waitedNs) {
    return ring.applied().get() < ring.committed().get() && waitedNs < ANSWERS_NS;
  }

  private boolean areStandbysBusy(long waitedNs) {
    return waitedNs < standbysNs
        && protocol.committed() < journal.lastSequence()
        && protocol.mayOverlapFsyncs();
  }
}
