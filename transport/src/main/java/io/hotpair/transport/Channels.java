package io.hotpair.transport;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The Aeron channels and streams of a topology. Hosts to send to are given by name, where they have
 * one, so that Aeron looks for them again when they are silent. Not for hot paths.
 */
public final class Channels {
  /** Stream ids on shared memory: one range for each kind, one id for each process. */
  private static final int IPC_STREAM_FACTOR = 1000;

  /**
   * Addresses that are an organization's own (RFC 2365): its routers pass them on, and know where
   * it ends. All others stay in their subnet, as a system has it.
   */
  private static final Pattern ROUTED_GROUP = Pattern.compile("239\\.19[2-5]\\..*");

  /** More routers than are between two hosts of an organization. */
  private static final String ROUTED = "|ttl=32";

  private final Topology topology;
  private final UriParams params;

  /**
   * Whether unicast goes out through sockets for IPv6, which carry IPv4 as well: their destinations
   * come too late to tell Aeron. Not always, as not every system has them.
   */
  private final boolean isV6;

  /**
   * Creates it.
   *
   * @param topology whose channels to give.
   */
  public Channels(Topology topology) {
    this.topology = topology;
    params = new UriParams(topology.mtuLength(), topology.longestOperation());
    isV6 = topology.mode() == Topology.Mode.UNICAST && HostEndpoints.isAnyV6(topology.hosts());
  }

  /**
   * Where a process sends a stream of its feed.
   *
   * @param kind of stream.
   * @param from the sending process: a node's id or {@link Topology#WATCHDOG_ID}.
   * @return the publication.
   */
  public ChannelSpec publication(StreamKind kind, int from) {
    String purpose = kind + " feed of " + name(from);
    return switch (topology.mode()) {
      case MULTICAST ->
          spec(purpose, params.sender(kind, true) + multicast(port(kind, from)), kind);
      case UNICAST ->
          new ChannelSpec(purpose, toMany(kind), kind.streamId(), destinations(kind, from));
      case IPC ->
          new ChannelSpec(purpose, params.ipcSender(kind), ipcStream(kind, from), List.of());
    };
  }

  /**
   * Where a process hears a stream of all the others. It never hears itself.
   *
   * @param kind of stream.
   * @param self the hearing process: a node's id or {@link Topology#WATCHDOG_ID}.
   * @return the subscriptions: one for each other feed, or a single one for all of them.
   */
  public List<ChannelSpec> subscriptions(StreamKind kind, int self) {
    List<ChannelSpec> specs = new ArrayList<>();
    if (topology.mode() == Topology.Mode.UNICAST) {
      String channel = UriParams.receiver(kind) + "|" + at(topology.host(self), port(kind, self));
      specs.add(spec(kind + " feeds at " + name(self), channel, kind));
      return specs;
    }
    for (int feed : speakers(kind)) {
      if (feed == self) {
        continue;
      }
      String purpose = kind + " feed of " + name(feed) + " at " + name(self);
      specs.add(
          topology.mode() == Topology.Mode.IPC
              ? new ChannelSpec(
                  purpose, UriParams.ipcReceiver(kind), ipcStream(kind, feed), List.of())
              : spec(purpose, UriParams.receiver(kind) + multicast(port(kind, feed)), kind));
    }
    return specs;
  }

  /**
   * Where clients send.
   *
   * @return the publication.
   */
  public ChannelSpec ingressPublication() {
    StreamKind kind = StreamKind.INGRESS;
    String purpose = "ingress of a client";
    return switch (topology.mode()) {
      case MULTICAST ->
          spec(purpose, params.sender(kind, true) + multicast(topology.ingressPort(0)), kind);
      case UNICAST -> {
        List<String> destinations = new ArrayList<>();
        for (int node : topology.nodeIds()) {
          destinations.add(destination(topology.host(node), topology.ingressPort(node)));
        }
        yield new ChannelSpec(purpose, toMany(kind), kind.streamId(), destinations);
      }
      case IPC -> new ChannelSpec(purpose, params.ipcSender(kind), ipcStream(kind, 0), List.of());
    };
  }

  /**
   * Where a client asks an observer.
   *
   * @param observerId of the observer.
   * @return the publication, to that one only.
   */
  public ChannelSpec observerPublication(int observerId) {
    if (!topology.observerIds().contains(observerId)) {
      throw new TransportException(
          "node " + observerId + " is not among the observers " + topology.observerIds());
    }
    StreamKind kind = StreamKind.INGRESS;
    String purpose = "queries to " + name(observerId);
    int port = topology.ingressPort(observerId);
    return switch (topology.mode()) {
      case MULTICAST -> spec(purpose, params.sender(kind, true) + multicast(port), kind);
      case UNICAST -> {
        // As to many: a host that is not known now must not keep the client from its work.
        List<String> destinations = List.of(destination(topology.host(observerId), port));
        yield new ChannelSpec(purpose, toMany(kind), kind.streamId(), destinations);
      }
      case IPC ->
          new ChannelSpec(purpose, params.ipcSender(kind), ipcIngress(observerId), List.of());
    };
  }

  /**
   * Where a node hears clients.
   *
   * @param nodeId of the node.
   * @return the subscription.
   */
  public ChannelSpec ingressSubscription(int nodeId) {
    StreamKind kind = StreamKind.INGRESS;
    String purpose = "ingress at " + name(nodeId);
    int port = topology.ingressPort(nodeId);
    return switch (topology.mode()) {
      case MULTICAST -> spec(purpose, UriParams.receiver(kind) + multicast(port), kind);
      case UNICAST ->
          spec(purpose, UriParams.receiver(kind) + "|" + at(topology.host(nodeId), port), kind);
      case IPC ->
          new ChannelSpec(purpose, UriParams.ipcReceiver(kind), ipcIngress(nodeId), List.of());
    };
  }

  /**
   * Where a client hears answers.
   *
   * @param host local address that the nodes can reach; the system chooses the port.
   * @param uniqueId of the client on its media driver; tells clients apart on shared memory.
   * @return the subscription.
   */
  public ChannelSpec answerSubscription(String host, long uniqueId) {
    String purpose = "answers to a client";
    StreamKind kind = StreamKind.ANSWERS;
    if (topology.mode() == Topology.Mode.IPC) {
      int streamId = (int) (uniqueId & Integer.MAX_VALUE) | 1 << 30;
      return new ChannelSpec(purpose, UriParams.ipcReceiver(kind), streamId, List.of());
    }
    return spec(purpose, UriParams.receiver(kind) + "|" + at(host, 0), kind);
  }

  /**
   * Where a node answers a client. Only the endpoint is taken from what the client says; settings
   * that cost memory or time are the node's own.
   *
   * @param responseChannel that the client gave.
   * @param responseStreamId that the client gave.
   * @return the publication.
   * @throws TransportException if the channel is not one that a client of this topology may give.
   */
  public ChannelSpec answerPublication(String responseChannel, int responseStreamId) {
    StreamKind kind = StreamKind.ANSWERS;
    String purpose = "answers to " + responseChannel;
    boolean ipc = topology.mode() == Topology.Mode.IPC;
    ChannelUri uri;
    try {
      uri = ChannelUri.parse(responseChannel);
    } catch (RuntimeException e) {
      throw badResponseChannel(responseChannel, e);
    }
    String endpoint = uri.get("endpoint", "");
    if (ipc ? !uri.isIpc() : !uri.isUdp() || !HostEndpoints.isUnicastEndpoint(endpoint)) {
      throw badResponseChannel(responseChannel, null);
    }
    String channel =
        ipc
            ? params.ipcSender(kind)
            : params.sender(kind, false) + "|endpoint=" + endpoint + keyOf(uri, endpoint);
    return new ChannelSpec(purpose, channel, responseStreamId, List.of());
  }

  /**
   * The parameters for a client with its own key, whose name {@link IngressAdapter} has added. A
   * socket signs with one key, and Aeron shares a socket among all publications to an endpoint
   * unless the channel binds an ephemeral local port.
   */
  private static String keyOf(ChannelUri uri, String endpoint) {
    String client = uri.get(CommonContext.ALIAS_PARAM_NAME);
    if (client == null) {
      return "";
    }
    // Not "::", by which HostNames recognizes the sockets that send to the cluster's hosts.
    String anyAddress = endpoint.startsWith("[") ? "[::0]" : "0.0.0.0";
    return "|control=" + anyAddress + ":0|" + CommonContext.ALIAS_PARAM_NAME + "=" + client;
  }

  private int port(StreamKind kind, int processId) {
    return kind == StreamKind.CONTROL
        ? topology.feedPort(processId)
        : topology.recordPort(processId);
  }

  /** The processes that send a stream of this kind: an observer never has records for others. */
  private List<Integer> speakers(StreamKind kind) {
    return kind == StreamKind.CONTROL ? listeners(kind) : new ArrayList<>(topology.nodeIds());
  }

  private List<Integer> listeners(StreamKind kind) {
    List<Integer> processes = new ArrayList<>(topology.followerIds());
    if (kind == StreamKind.CONTROL) {
      processes.add(Topology.WATCHDOG_ID);
    }
    return processes;
  }

  /** The processes that hear what one sends. */
  private List<Integer> others(StreamKind kind, int from) {
    List<Integer> processes = listeners(kind);
    processes.remove(Integer.valueOf(from));
    return processes;
  }

  private List<String> destinations(StreamKind kind, int from) {
    List<String> all = new ArrayList<>();
    for (int listener : others(kind, from)) {
      if (listener == Topology.WATCHDOG_ID) {
        topology
            .watchdogs()
            .forEach(each -> all.add(destination(each.getHostString(), each.getPort())));
      } else {
        all.add(destination(topology.host(listener), port(kind, listener)));
      }
    }
    return all;
  }

  private String multicast(int port) {
    return "|endpoint="
        + topology.group()
        + ":"
        + port
        + "|interface="
        + topology.interfaceAddress()
        + (ROUTED_GROUP.matcher(topology.group()).matches() ? ROUTED : "");
  }

  private String toMany(StreamKind kind) {
    return params.sender(kind, true)
        + (isV6 ? "|control=[" + HostNames.ANY_V6 + "]:0" : "")
        + "|control-mode=manual";
  }

  private static String destination(String host, int port) {
    return "aeron:udp?endpoint=" + HostEndpoints.peer(host, port);
  }

  private static String at(String host, int port) {
    return "endpoint=" + HostEndpoints.own(host, port);
  }

  private static int ipcStream(StreamKind kind, int processId) {
    return kind.streamId() * IPC_STREAM_FACTOR + processId;
  }

  private int ipcIngress(int nodeId) {
    boolean isObserver = topology.observerIds().contains(nodeId);
    return ipcStream(StreamKind.INGRESS, isObserver ? 1 + nodeId : 0);
  }

  private static String name(int processId) {
    return processId == Topology.WATCHDOG_ID ? "the watchdog" : "node " + processId;
  }

  private static ChannelSpec spec(String purpose, String channel, StreamKind kind) {
    return new ChannelSpec(purpose, channel, kind.streamId(), List.of());
  }

  private TransportException badResponseChannel(String channel, Throwable cause) {
    String form =
        topology.mode() == Topology.Mode.IPC
            ? "aeron:ipc"
            : "aeron:udp?endpoint=address:port, with a unicast IP address";
    return new TransportException(
        "the response channel '" + channel + "' must have the form " + form, cause);
  }
}
