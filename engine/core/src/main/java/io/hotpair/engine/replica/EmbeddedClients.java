package io.hotpair.engine.replica;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.AsyncClientContext;
import io.hotpair.engine.client.ClientStatus;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.transport.channel.Topology;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the clients that {@link Replica#client} creates. Thread-safe.
 *
 * <p>These clients send to all nodes, like remote clients, instead of writing into this node's ring
 * buffer. The standby therefore receives every operation, so no outcome becomes unknown in a role
 * change. This design also keeps client code off the node's threads.
 */
final class EmbeddedClients implements AutoCloseable {
  private final List<AsyncClient> clients = new ArrayList<>();
  private boolean isClosed;

  synchronized AsyncClient open(
      AsyncClientContext context, ReplicaSettings node, String driverDirectory) {
    if (isClosed) {
      throw new IllegalStateException("This replica is closed. Use AsyncClient.connect instead.");
    }
    clients.removeIf(EmbeddedClients::closeIfStopped);
    AsyncClient client = AsyncClient.connect(context.settings(settings(node, driverDirectory)));
    clients.add(client);
    return client;
  }

  /**
   * Closes a client that is fenced, failed or closed, and returns whether the client was in one of
   * these states. Closing waits until the client has released its media driver, which may be this
   * node's driver.
   */
  private static boolean closeIfStopped(AsyncClient client) {
    ClientStatus.State state = client.status().state();
    boolean isStopped = state != ClientStatus.State.CONNECTING && state != ClientStatus.State.OPEN;
    if (isStopped) {
      client.close();
    }
    return isStopped;
  }

  private static Settings settings(ReplicaSettings node, String driverDirectory) {
    // The node's own threading would add spinning threads to cores that are reserved for it.
    Settings settings =
        node.all
            .with(Setting.CLUSTER, node.clusterName)
            .with(Setting.THREADS, "shared")
            .with(Setting.IDLE, "wait");
    if (node.host.topology().mode() == Topology.Mode.IPC) {
      return settings.with(Setting.DRIVER, "external").with(Setting.AERON_DIR, driverDirectory);
    }
    if (node.host.topology().mode() == Topology.Mode.MULTICAST
        || settings.isGiven(Setting.INTERFACE)) {
      return settings;
    }
    // A unicast node needs no interface, but the other nodes must reach its client.
    var hosts =
        node.isObserver
            ? TopologySettings.observersOf(settings)
            : TopologySettings.nodesOf(settings);
    return settings.with(Setting.INTERFACE, hosts.get(node.nodeId));
  }

  @Override
  public void close() {
    List<AsyncClient> open;
    synchronized (this) {
      isClosed = true;
      open = List.copyOf(clients);
      clients.clear();
    }
    open.forEach(AsyncClient::close);
  }
}
