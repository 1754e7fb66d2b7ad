package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.PeerHeartbeats;
import io.hotpair.engine.kernel.node.sessions.ClientPath;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.streams.NodeHandlers;
import org.agrona.CloseHelper;

/**
 * Connects all adapters of one node, in the same way for a replica and for the simulator. Used on
 * the sequencing thread.
 */
public final class NodeAdapters implements AutoCloseable {
  private final Node node;
  private final Registration registration;
  private final HeartbeatSender heartbeats;
  private final NodeHandlers handlers;

  /** Null on an observer. */
  private final UnservedClients unserved;

  public NodeAdapters(
      Node node,
      Registration registration,
      HeartbeatSender heartbeats,
      TransportPeerOutput output,
      HostClocks clocks,
      PeerHeartbeats.DivergenceHandler onDivergence) {
    this.node = node;
    this.registration = registration;
    this.heartbeats = heartbeats;
    PeerAdapter peers =
        new PeerAdapter(
            node, registration.register(), registration::onWelcome, onDivergence, clocks);
    registration.reportSitesWith(clocks);
    unserved = registration.newUnservedClients(output);
    peers.passRelayedTo(newClientHandler(ClientPath.RELAYED, clocks));
    handlers = new NodeHandlers(peers, peers, peers, newClientHandler(ClientPath.DIRECT, clocks));
  }

  private IngressHandler newClientHandler(ClientPath path, HostClocks clocks) {
    return unserved == null
        ? new ObserverIngress(node)
        : new ClientAdapter(node, path, unserved, clocks.monotonic());
  }

  public NodeHandlers handlers() {
    return handlers;
  }

  public Registration registration() {
    return registration;
  }

  public HeartbeatSender heartbeats() {
    return heartbeats;
  }

  /**
   * Returns whether the node should receive client messages now. Call this in every duty cycle.
   *
   * <p>A node that is replaying or far behind receives no client messages. Such a node could not
   * keep up with them, and would have to read seconds of old operations after becoming a member.
   */
  public boolean isReceivingClients(long nowNs) {
    // An observer is never connected, and answers every client that queries it.
    boolean isNear = node.sharedRole().isConnected() || node.sharedRole().isAnswering();
    if (unserved == null) {
      return isNear;
    }
    unserved.onDuty(node.sharedRole().role(), node.applied(), registration.outageReason(), nowNs);
    return isNear || unserved.isWaiting();
  }

  @Override
  public void close() {
    CloseHelper.close(unserved);
  }
}
