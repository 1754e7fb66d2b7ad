package io.hotpair.engine.recovery;

import io.hotpair.engine.recovery.Variant.Fault;
import io.hotpair.engine.recovery.Variant.Moment;
import java.io.IOException;

/** Injects a fault in the middle of a catch-up or a snapshot, and recovers from that fault. */
final class Interruptions {
  private final Cluster cluster;
  private final AbandonedHosts abandoned;
  private final Losses losses;

  Interruptions(Cluster cluster, AbandonedHosts abandoned, Losses losses) {
    this.cluster = cluster;
    this.abandoned = abandoned;
    this.losses = losses;
  }

  /** Starts a replica that has the records up to {@code shared}, and interrupts its catch-up. */
  void inCatchUp(NodeHost joiner, long shared, Moment moment, Fault fault) throws IOException {
    NodeHost source = cluster.settle().primary();
    Breakpoint breakpoint = joiner.breakAt(moment);
    joiner.start(cluster.build());
    cluster.await("node " + joiner.id + " reaches " + moment, breakpoint::isReached);
    inject(fault, joiner, source, breakpoint, shared);
  }

  /** Interrupts a snapshot on one node of a pair that has the records up to {@code shared}. */
  void inSnapshot(NodeHost node, long shared, Fault fault) throws IOException {
    NodeHost peer = cluster.peerOf(node);
    Breakpoint breakpoint = node.breakAt(Moment.WRITE);
    node.requestSnapshot();
    cluster.await("node " + node.id + " writes a snapshot", breakpoint::isReached);
    if (fault == Fault.PROMOTE || fault == Fault.KILL_AND_PROMOTE) {
      abandoned.addWatchdogs(); // They would make a member the primary without an operator.
    }
    inject(fault, node, peer, breakpoint, shared);
  }

  private void inject(Fault fault, NodeHost held, NodeHost peer, Breakpoint breakpoint, long shared)
      throws IOException {
    if (fault != Fault.KILL) {
      peer.kill();
    }
    if (fault == Fault.KILL || fault == Fault.KILL_AND_PROMOTE) {
      held.killAtBreakpoint();
    } else if (!breakpoint.isInService()) {
      breakpoint.resume();
    }
    if (fault == Fault.KILL || fault == Fault.KILL_PEER) {
      cluster.startReplicas();
      cluster.await("a node is the primary", cluster::hasPrimary);
      breakpoint.resume();
    } else {
      abandoned.add(peer);
      if (cluster.watchdogs.isEmpty()) {
        cluster.addWatchdog().start(0);
      }
      cluster.startReplicas();
      long surviving = losses.promoteIfBlocked(shared);
      breakpoint.resume();
      losses.resumeAfter(surviving);
    }
    cluster.settle();
  }
}
