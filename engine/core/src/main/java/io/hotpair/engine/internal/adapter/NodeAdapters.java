package io.hotpair.engine.internal.adapter;

import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.transport.message.IngressHandler;
import io.hotpair.transport.streams.NodeHandlers;
import org.agrona.CloseHelper;

/**
 * Creates and connects all adapters of one node, in the same way for a replica and for the
 * simulator. Used on the sequencing thread.
 */
public final class NodeAdapters implements AutoCloseable {
  private final Node node;
  private final Registration registration;
  private final HeartbeatSender heartbeats;
  private final NodeHandlers handlers;

  /**
   * Tells clients why this node does not serve them. Null on an observer, which sends no such
   * notifications.
   */
  private final UnservedClients unserved;

  /**
   * Creates and connects the adapters of a node. The node must already have its copy of the
   * register ({@link Node#keptRegister}).
   *
   * @param request the identity with which this process registers.
   */
  public NodeAdapters(
      AdapterSettings settings,
      RegistrationRequest request,
      AdapterParts parts,
      PeerAdapter.DivergenceHandler onDivergence) {
    node = parts.node();
    registration = new Registration(settings, request, parts);
    heartbeats = new HeartbeatSender(request.nodeId(), settings, parts);
    PeerAdapter peers =
        new PeerAdapter(
            request.nodeId(),
            node,
            parts.keeper().register(),
            registration::onWelcome,
            onDivergence,
            parts.hostClocks(),
            parts.clock());
    unserved =
        request.isObserver()
            ? null
            : new UnservedClients(settings.clusterName(), parts.output()::openAnswers, parts.log());
    IngressHandler clients =
        request.isObserver()
            ? new ObserverIngress(node)
            : new ClientAdapter(node, unserved, parts.clock());
    peers.passRelayedTo(clients);
    handlers = new NodeHandlers(peers, peers, peers, clients);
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
