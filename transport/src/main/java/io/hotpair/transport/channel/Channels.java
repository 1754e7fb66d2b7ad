package io.hotpair.transport.channel;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.hotpair.transport.TransportException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Builds the Aeron channels and stream ids for a topology. Destinations keep their host names, so
 * that they can be resolved again. Do not use this class on a hot path.
 */
public final class Channels {
  /**
   * IPC stream ids have one range for each stream kind, and one id in that range for each process.
   */
  private static final int IPC_STREAM_FACTOR = 1000;

  /**
   * Matches organization-local multicast groups (RFC 2365), which routers forward within the
   * organization only. Other groups keep the system's default TTL and stay in their subnet.
   */
  private static final Pattern ROUTED_GROUP = Pattern.compile("239\\.19[2-5]\\..*");

  /** The TTL exceeds the number of routers between any two hosts of an organization. */
  private static final String ROUTED = "|ttl=32";

  /** The alias of a destination that may decline its stream, as an inactive node does (X4). */
  public static final String OPTIONAL = "optional";

  private static final String LOOPBACK = "127.0.0.1";

  /** A sender's socket also receives, so it must not listen on other interfaces without need. */
  private static final String ON_LOOPBACK = "|interface=" + LOOPBACK;

  private final Topology topology;
  private final UriParams params;

  /**
   * True if unicast publications use IPv6 sockets, which can also send IPv4. Aeron cannot choose by
   * itself, because the destinations are added after the socket is opened. IPv6 is not the default
   * because some systems lack it.
   */
  private final boolean isV6;

  /** Creates the channels. With unicast, this may wait for a name server. */
  public Channels(Topology topology) {
    this(
        topology,
        topology.mode() == Topology.Mode.UNICAST && HostEndpoints.mayBeV6(topology.hosts()));
  }

  private Channels(Topology topology, boolean isV6) {
    this.topology = topology;
    this.isV6 = isV6;
    params = new UriParams(topology);
  }

  /**
   * Returns where a client sends to, for comparisons only. It looks up no name, so it never blocks,
   * and its result does not change with the name server's answers.
   */
  public static List<ChannelSpec> clientDestinations(Topology topology) {
    Channels channels = new Channels(topology, false);
    List<ChannelSpec> destinations = new ArrayList<>(List.of(channels.ingressPublication()));
    topology.observerIds().forEach(id -> destinations.add(channels.observerPublication(id)));
    return destinations;
  }

  /**
   * Returns the publication on which a process sends one kind of stream.
   *
   * @param from the sender: a node id or {@link Topology#WATCHDOG_ID}.
   */
  public ChannelSpec publication(StreamKind kind, int from) {
    ChannelSpec spec = toAll(kind, from);
    return kind == StreamKind.RECORDS ? optional(spec) : spec;
  }

  /**
   * Returns a further control publication, for the frequent messages that a receiver may decline.
   */
  public ChannelSpec optionalControlPublication(int from) {
    return optional(toAll(StreamKind.CONTROL, from));
  }

  private ChannelSpec optional(ChannelSpec spec) {
    String alias = topology.hasSites() ? "|" + CommonContext.ALIAS_PARAM_NAME + "=" + OPTIONAL : "";
    List<String> destinations = spec.destinations().stream().map(each -> each + alias).toList();
    return new ChannelSpec(spec.purpose(), spec.channel(), spec.streamId(), destinations);
  }

  private ChannelSpec toAll(StreamKind kind, int from) {
    String purpose = kind + " feed of " + name(from);
    return switch (topology.mode()) {
      case MULTICAST ->
          spec(purpose, params.sender(kind, true) + multicast(kind, port(kind, from)), kind);
      case UNICAST ->
          new ChannelSpec(purpose, toMany(kind), kind.streamId(), destinations(kind, from));
      case IPC ->
          new ChannelSpec(purpose, params.ipcSender(kind), ipcStream(kind, from), List.of());
    };
  }

  /**
   * Returns the publications on which a node sends catch-up data, by the receiver's id. With
   * unicast, each receiver has its own, so that it sets its own pace and gets nobody else's data
   * (N5). Otherwise the map is empty, because one {@link #publication} reaches all receivers.
   */
  public SortedMap<Integer, ChannelSpec> catchUpPublications(int from) {
    StreamKind kind = StreamKind.CATCH_UP;
    SortedMap<Integer, ChannelSpec> specs = new TreeMap<>();
    if (topology.mode() == Topology.Mode.UNICAST) {
      for (int to : others(kind, from)) {
        String purpose = kind + " feed of " + name(from) + " to " + name(to);
        List<String> destination = List.of(destination(topology.host(to), port(kind, to)));
        specs.put(to, new ChannelSpec(purpose, toMany(kind), kind.streamId(), destination));
      }
    }
    return specs;
  }

  /**
   * Returns the subscriptions on which a process receives one kind of stream from all other
   * processes. A process never receives its own stream.
   *
   * @param self the receiver: a node id or {@link Topology#WATCHDOG_ID}.
   * @return one subscription for each sender, or a single subscription in unicast mode.
   */
  public List<ChannelSpec> subscriptions(StreamKind kind, int self) {
    List<ChannelSpec> specs = new ArrayList<>();
    if (topology.mode() == Topology.Mode.UNICAST) {
      String channel = UriParams.receiver(kind) + "|" + at(topology.host(self), port(kind, self));
      specs.add(spec(kind + " feeds at " + name(self), channel, kind));
      return specs;
    }
    for (int feed : senders(kind)) {
      if (feed == self) {
        continue;
      }
      String purpose = kind + " feed of " + name(feed) + " at " + name(self);
      specs.add(
          topology.mode() == Topology.Mode.IPC
              ? new ChannelSpec(
                  purpose, UriParams.ipcReceiver(kind), ipcStream(kind, feed), List.of())
              : spec(purpose, UriParams.receiver(kind) + multicast(kind, port(kind, feed)), kind));
    }
    return specs;
  }

  /** Returns the publication on which a client sends to all nodes. */
  public ChannelSpec ingressPublication() {
    return optional(linkPublication());
  }

  /**
   * Like {@link #ingressPublication}, but no node may decline it. An inactive node needs a link's
   * confirmations to prune its outputs (X3).
   */
  public ChannelSpec linkPublication() {
    StreamKind kind = StreamKind.INGRESS;
    String purpose = "ingress of a client";
    return switch (topology.mode()) {
      case MULTICAST ->
          spec(purpose, params.sender(kind, true) + multicast(kind, topology.ingressPort(0)), kind);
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

  /** Returns the publication on which a client sends queries to a single observer. */
  public ChannelSpec observerPublication(int observerId) {
    if (!topology.queriedIds().contains(observerId)) {
      throw new TransportException(
          "node " + observerId + " is not among the observers " + topology.observerIds());
    }
    StreamKind kind = StreamKind.INGRESS;
    String purpose = "queries to " + name(observerId);
    int port = topology.ingressPort(observerId);
    return switch (topology.mode()) {
      case MULTICAST -> spec(purpose, params.sender(kind, true) + multicast(kind, port), kind);
      case UNICAST -> {
        // Use multi-destination-cast, so that a host that cannot be resolved yet does not block the
        // client.
        List<String> destinations = List.of(destination(topology.host(observerId), port));
        yield new ChannelSpec(purpose, toMany(kind), kind.streamId(), destinations);
      }
      case IPC ->
          new ChannelSpec(purpose, params.ipcSender(kind), ipcIngress(observerId), List.of());
    };
  }

  /** Returns the subscription on which a node receives client messages. */
  public ChannelSpec ingressSubscription(int nodeId) {
    StreamKind kind = StreamKind.INGRESS;
    String purpose = "ingress at " + name(nodeId);
    int port = topology.ingressPort(nodeId);
    return switch (topology.mode()) {
      case MULTICAST -> spec(purpose, UriParams.receiver(kind) + multicast(kind, port), kind);
      case UNICAST ->
          spec(purpose, UriParams.receiver(kind) + "|" + at(topology.host(nodeId), port), kind);
      case IPC ->
          new ChannelSpec(purpose, UriParams.ipcReceiver(kind), ipcIngress(nodeId), List.of());
    };
  }

  /**
   * Returns the subscription on which a client receives answers.
   *
   * @param host a local address, as for {@link LocalAddresses#forAnswers}. The operating system
   *     chooses the port.
   * @param uniqueId an id that is unique on the client's media driver. It distinguishes clients in
   *     IPC mode.
   */
  public ChannelSpec answerSubscription(String host, long uniqueId) {
    String purpose = "answers to a client";
    StreamKind kind = StreamKind.ANSWERS;
    if (topology.mode() == Topology.Mode.IPC) {
      int streamId = (int) (uniqueId & Integer.MAX_VALUE) | 1 << 30;
      return new ChannelSpec(purpose, UriParams.ipcReceiver(kind), streamId, List.of());
    }
    return spec(
        purpose,
        UriParams.receiver(kind) + "|" + at(LocalAddresses.forAnswers(topology, host), 0),
        kind);
  }

  /**
   * Returns the publication on which a node answers a client. Only the endpoint comes from the
   * client's channel. The node chooses all parameters that cost memory or time.
   *
   * @throws TransportException if the client's channel is not valid for this topology.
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
    // A client could otherwise make this node use up the memory that a peer reserves for nodes.
    for (StreamKind other : StreamKind.values()) {
      if (other != kind && other.streamId() == responseStreamId) {
        throw new TransportException(
            "the response stream id " + responseStreamId + " is reserved; use " + kind.streamId());
      }
    }
    String channel =
        ipc
            ? params.ipcSender(kind)
            : params.sender(kind, false) + "|endpoint=" + endpoint + senderOf(uri, endpoint);
    ChannelSpec spec = new ChannelSpec(purpose, channel, responseStreamId, List.of());
    return responseStreamId == DriverSettings.WIDE_ANSWER_STREAM
        ? spec.withTerms(DriverSettings.WIDE_TERM_LENGTH)
        : spec;
  }

  /**
   * Returns the channel parameters for the socket that sends to a client. If the client has its own
   * key, {@link io.hotpair.transport.message.IngressAdapter} has added its name to the URI.
   *
   * <p>Each such client needs its own socket, because a socket signs with one key. Aeron shares a
   * socket among all publications to an endpoint, unless the channel binds an ephemeral local port.
   */
  private static String senderOf(ChannelUri uri, String endpoint) {
    String client = uri.get(CommonContext.ALIAS_PARAM_NAME);
    boolean isLocal = endpoint.startsWith(LOOPBACK + ":");
    if (client == null) {
      return isLocal ? ON_LOOPBACK : "";
    }
    // Avoid "::", which HostNames uses to recognize the sockets that send to the cluster's hosts.
    String anyAddress = endpoint.startsWith("[") ? "[::0]" : isLocal ? LOOPBACK : "0.0.0.0";
    return "|control=" + anyAddress + ":0|" + CommonContext.ALIAS_PARAM_NAME + "=" + client;
  }

  private int port(StreamKind kind, int processId) {
    return kind == StreamKind.CONTROL
        ? topology.feedPort(processId)
        : topology.recordPort(processId);
  }

  /** Returns the processes that send this kind of stream. Observers never send records. */
  private List<Integer> senders(StreamKind kind) {
    return kind == StreamKind.CONTROL ? receivers(kind) : new ArrayList<>(topology.nodeIds());
  }

  private List<Integer> receivers(StreamKind kind) {
    List<Integer> processes = new ArrayList<>(topology.followerIds());
    if (kind == StreamKind.CONTROL) {
      processes.add(Topology.WATCHDOG_ID);
    }
    return processes;
  }

  /** Returns the processes that receive a stream from the given sender. */
  private List<Integer> others(StreamKind kind, int from) {
    List<Integer> processes = receivers(kind);
    processes.remove(Integer.valueOf(from));
    processes.sort(
        Comparator.comparing(
            id -> topology.isDistant(from, id))); // each send delays the later ones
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

  private String multicast(StreamKind kind, int port) {
    return "|endpoint="
        + topology.group(kind)
        + ":"
        + port
        + "|interface="
        + topology.interfaceAddress()
        + (ROUTED_GROUP.matcher(topology.group(kind)).matches() ? ROUTED : "");
  }

  private String toMany(StreamKind kind) {
    return params.sender(kind, true)
        + (isV6 ? "|control=[" + HostNames.ANY_V6 + "]:0" : "")
        + (topology.hosts().stream().allMatch(LOOPBACK::equals) ? ON_LOOPBACK : "")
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
