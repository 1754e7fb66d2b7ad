package io.hotpair.transport.channel;

import io.aeron.logbuffer.FrameDescriptor;
import io.hotpair.transport.TransportException;
import io.hotpair.transport.keys.DatagramSeal;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.BitUtil;

/**
 * The processes of a cluster and their addresses. All processes use the same topology, except for
 * the local interface address. Immutable.
 *
 * <p>The UDP modes use these ports:
 *
 * <ul>
 *   <li>The control stream of node i uses {@code portBase + i}.
 *   <li>The control stream of the watchdogs uses {@code portBase + 50}. In unicast mode, watchdogs
 *       that share a host use other ports.
 *   <li>Ingress uses {@code portBase + 60} in multicast mode. In unicast mode, node i receives
 *       ingress on {@code portBase + 60 + i}.
 *   <li>In multicast mode, the records of node i use {@code portBase + 61 + i}. The separate port
 *       keeps records away from the watchdog, which subscribes to every control stream.
 * </ul>
 */
public final class Topology {
  /** The way in which frames are transported. */
  public enum Mode {
    /** UDP multicast, with one group and a port for each sending process. */
    MULTICAST,
    /**
     * UDP unicast to a list of hosts, using Aeron's multi-destination-cast. Use this mode in
     * clouds.
     */
    UNICAST,
    /**
     * Shared memory, with all processes on one media driver. This mode is for tests and embedding.
     */
    IPC
  }

  /**
   * The process id that stands for the watchdogs. Nodes have ids from 0 to {@link #MAX_NODE_ID}.
   */
  public static final int WATCHDOG_ID = 50;

  /** The highest valid node id. */
  public static final int MAX_NODE_ID = 31;

  /** The maximum length in bytes of an operation or an answer. */
  public static final int MAX_PAYLOAD_LENGTH = 1 << 20;

  /** The default multicast group, which is in a range reserved by IANA. */
  public static final String DEFAULT_GROUP = "224.20.26.11";

  static final int INGRESS_PORT_OFFSET = 60;

  /** The space that a signature takes in a datagram, rounded up to the frame alignment. */
  private static final int SEAL_ROOM =
      BitUtil.align(DatagramSeal.LENGTH, FrameDescriptor.FRAME_ALIGNMENT);

  private final Mode mode;
  private final String interfaceAddress;
  private final String group;
  private final String replicationGroup;
  private final int transferWindow;
  private final int portBase;
  private final int mtuLength;
  private final int longestOperation;
  private final SortedMap<Integer, String> nodes;
  private final SortedMap<Integer, String> observers;
  private final List<InetSocketAddress> watchdogs;
  private final int ownWatchdog;
  private final long firstSite;

  Topology(TopologyBuilder builder) {
    mode = builder.mode;
    interfaceAddress = builder.interfaceAddress;
    group = builder.group;
    replicationGroup = builder.replicationGroup.isEmpty() ? group : builder.replicationGroup;
    transferWindow = builder.transferWindow;
    portBase = builder.portBase;
    mtuLength = builder.mtuLength - (builder.isSigned ? SEAL_ROOM : 0);
    longestOperation = builder.longestOperation;
    nodes = new TreeMap<>(builder.nodes);
    observers = new TreeMap<>(builder.observers);
    watchdogs = builder.watchdogs();
    ownWatchdog = builder.ownWatchdog;
    firstSite = builder.firstSite;
  }

  /** Returns a builder that has defaults for everything except the nodes. */
  public static TopologyBuilder builder(Mode mode) {
    return new TopologyBuilder(mode);
  }

  /** Returns the transport mode. */
  public Mode mode() {
    return mode;
  }

  /**
   * Returns the local interface for multicast and for a client's answers. The value is an address,
   * or a subnet such as 10.0.0.0/24.
   */
  public String interfaceAddress() {
    return interfaceAddress;
  }

  /**
   * Returns the multicast group for data. The address ends in an odd number, and Aeron uses the
   * next address for its control frames.
   */
  public String group() {
    return group;
  }

  /** Returns the multicast group for the data of one kind of stream. */
  public String group(StreamKind kind) {
    return kind == StreamKind.RECORDS || kind == StreamKind.CATCH_UP ? replicationGroup : group;
  }

  /** Returns how many bytes of a catch-up stream may be in flight. */
  public int transferWindow() {
    return transferWindow;
  }

  /** Returns the first port, which is the control port of node 0. */
  public int portBase() {
    return portBase;
  }

  /** Returns the maximum length of an outgoing datagram in bytes, including Aeron's header. */
  public int mtuLength() {
    return mtuLength;
  }

  /**
   * Returns the length in bytes of the longest operation that the streams are initially sized for.
   */
  public int longestOperation() {
    return longestOperation;
  }

  /** Returns the ids of all nodes that may be members of a view, in ascending order. */
  public SortedSet<Integer> nodeIds() {
    return new TreeSet<>(nodes.keySet());
  }

  /**
   * Returns the ids of the observers, in ascending order. Observers receive records but never send
   * them. An observer never has the same id as a node.
   */
  public SortedSet<Integer> observerIds() {
    return new TreeSet<>(observers.keySet());
  }

  /**
   * Returns the ids that a client can send its queries to: the observers, and with sites also the
   * nodes.
   */
  public SortedSet<Integer> queriedIds() {
    return hasSites() ? followerIds() : observerIds();
  }

  public boolean hasSites() {
    return firstSite != 0;
  }

  /** Returns whether two nodes are in different sites. */
  boolean isDistant(int nodeId, int otherId) {
    return nodes.containsKey(nodeId)
        && nodes.containsKey(otherId)
        && ((firstSite >>> nodeId ^ firstSite >>> otherId) & 1) != 0;
  }

  /** Returns the ids of all nodes and observers. */
  public SortedSet<Integer> followerIds() {
    SortedSet<Integer> ids = nodeIds();
    ids.addAll(observers.keySet());
    return ids;
  }

  /**
   * Returns the host name or address of a process. The host matters only in unicast mode.
   *
   * @param processId a node id, or {@link #WATCHDOG_ID} for this process's own watchdog.
   * @throws TransportException if there is no such process.
   */
  public String host(int processId) {
    if (processId == WATCHDOG_ID) {
      return ownWatchdog().getHostString();
    }
    requireNode(processId);
    return nodes.getOrDefault(processId, observers.get(processId));
  }

  /**
   * Returns the unresolved addresses of the watchdogs, in takeover order. A watchdog uses its port
   * for TCP and, in unicast mode, for its control stream.
   */
  public List<InetSocketAddress> watchdogs() {
    return watchdogs;
  }

  /**
   * Returns this process's entry in {@link #watchdogs()}. The result matters only if this process
   * is a watchdog.
   */
  public InetSocketAddress ownWatchdog() {
    return watchdogs.get(ownWatchdog);
  }

  /** Returns the hosts of all processes. */
  List<String> hosts() {
    List<String> hosts = new ArrayList<>(nodes.values());
    hosts.addAll(observers.values());
    watchdogs.forEach(watchdog -> hosts.add(watchdog.getHostString()));
    return hosts;
  }

  public void requireNode(int nodeId) {
    if (!followerIds().contains(nodeId)) {
      throw new TransportException(
          "node " + nodeId + " is not among the nodes " + followerIds() + "; add it to them");
    }
  }

  /**
   * Returns the port of a process's control stream.
   *
   * @param processId a node id, or {@link #WATCHDOG_ID} for this process's own watchdog.
   */
  public int feedPort(int processId) {
    return mode == Mode.UNICAST && processId == WATCHDOG_ID
        ? ownWatchdog().getPort()
        : portBase + processId;
  }

  /** Returns the ports on which a process receives the nodes' control messages but no records. */
  public int[] peerPorts(int self) {
    if (mode == Mode.MULTICAST) {
      return followerIds().stream().filter(id -> id != self).mapToInt(this::feedPort).toArray();
    }
    return mode == Mode.UNICAST && self == WATCHDOG_ID ? new int[] {feedPort(self)} : new int[0];
  }

  /**
   * Returns the ports on which a node receives only messages from observers. Those messages are
   * never urgent.
   */
  public int[] observerPorts(int self) {
    return mode == Mode.MULTICAST
        ? observers.keySet().stream().filter(id -> id != self).mapToInt(this::feedPort).toArray()
        : new int[0];
  }

  /**
   * Returns the port for a node's live records and catch-up records.
   *
   * @param nodeId the sending node in multicast mode, or the receiving node in unicast mode.
   */
  public int recordPort(int nodeId) {
    return mode == Mode.MULTICAST ? portBase + INGRESS_PORT_OFFSET + 1 + nodeId : feedPort(nodeId);
  }

  /**
   * Returns the port on which a node receives client messages. An observer has its own port, so it
   * receives only the queries that are addressed to it.
   */
  public int ingressPort(int nodeId) {
    return mode == Mode.MULTICAST && observers.containsKey(nodeId)
        ? recordPort(nodeId)
        : portBase + INGRESS_PORT_OFFSET + (mode == Mode.UNICAST ? nodeId : 0);
  }

  /** Returns a one-line description for errors and logs. */
  @Override
  public String toString() {
    Map<Integer, String> hosts = mode == Mode.UNICAST ? nodes : Map.of();
    String text =
        switch (mode) {
          case MULTICAST ->
              "multicast " + group + " ports from " + portBase + " on " + interfaceAddress;
          case UNICAST -> "unicast " + hosts + " ports from " + portBase;
          case IPC -> "ipc nodes " + nodes.keySet();
        };
    return observers.isEmpty() ? text : text + ", observers " + observers;
  }
}
