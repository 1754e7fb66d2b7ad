package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.PeerOutput;

/**
 * Sends the primary's probes on the live stream. Full-size probes test the path to a joining
 * replica (N3). Short probes follow records that stay unacknowledged, because a receiver notices a
 * lost datagram only when a later one arrives. Used on the sequencing thread.
 */
final class Prober {
  private static final int PROBES_IN_ADMIT_TIMEOUT = 10;

  private final ReplicaProtocol protocol;
  private final PeerOutput output;
  private final long intervalNs;
  private long checkedNs;
  private long heldBefore;

  Prober(ReplicaProtocol protocol, PeerOutput output, ProtocolSettings settings) {
    this.protocol = protocol;
    this.output = output;
    intervalNs = settings.admitTimeoutNs() / PROBES_IN_ADMIT_TIMEOUT;
  }

  void onTick(long held, long nowNs) {
    if (Math.abs(nowNs - checkedNs) < intervalNs) {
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
