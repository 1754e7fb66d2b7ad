package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.PeerOutput;

/**
 * Sends the primary's probes on the live stream. Full-size probes test the path to a joining
 * replica (N3). Short probes follow records that stay unacknowledged, because a receiver notices a
 * lost datagram only when a later one arrives. Used on the sequencing thread.
 */
final class Prober {
  private static final long INTERVAL_NS = 10_000_000;

  private final ReplicaProtocol protocol;
  private final PeerOutput output;

  private long checkedNs;
  private long heldBefore;

  Prober(ReplicaProtocol protocol, PeerOutput output) {
    this.protocol = protocol;
    this.output = output;
  }

  void onTick(long held, long nowNs) {
    if (Math.abs(nowNs - checkedNs) < INTERVAL_NS) {
      return;
    }
    boolean isTesting = protocol.newcomers().isExpecting();
    if (isTesting || (held == heldBefore && protocol.committed() < held)) {
      output.probe(nowNs, isTesting);
    }
    checkedNs = nowNs;
    heldBefore = held;
  }
}
