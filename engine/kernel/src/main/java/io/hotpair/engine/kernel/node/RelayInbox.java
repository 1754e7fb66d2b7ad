package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.RelayOutput;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.sessions.ClientPath;
import io.hotpair.engine.kernel.node.sessions.Ingress;
import io.hotpair.engine.kernel.node.sessions.OperationFeed;
import io.hotpair.engine.kernel.node.sessions.SessionFeed;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The primary's side of the client relay (L4, {@link
 * io.hotpair.engine.kernel.node.sessions.ClientRelay}). This class accepts relayed messages, and
 * asks the standbys to start or stop relaying a session. It also reports the clients whose messages
 * do not reach the primary directly.
 *
 * <p>Direct messages do not pass through this class. They are detected by a change in {@link
 * SessionFeed#receivedAtNs}.
 *
 * <p>All methods except {@link #report} run on the sequencing thread.
 */
public final class RelayInbox {
  /**
   * A client's direct path to the primary is reported as broken after only relayed messages have
   * arrived for this long.
   */
  static final long BROKEN_AFTER_NS = 1_000_000_000;

  /**
   * The maximum time that a client may be silent before the primary asks the standbys to relay its
   * messages. This equals three of the client's keep-alive intervals.
   */
  private static final long MAX_SILENCE_NS = 1_500_000_000;

  private final int nodeId;
  private final Limit perCycle;
  private final ReplicaProtocol protocol;
  private final ClientSequences sequences;
  private final OperationFeed operations;
  private final SessionFeed sessions;
  private final OperationRing ring;
  private final HostConditions host;
  private final RelayOutput output;
  private final NodeEvents events;
  private final long silenceNs;
  private final LongConsumer requestIfSilent = this::requestIfSilent;

  /** The relay state of each open session that has had a message relayed, by session id. */
  private final Long2ObjectHashMap<Route> routes = new Long2ObjectHashMap<>();

  private long nowNs;
  private long nextCheckNs;
  private boolean isTimeKnown;
  private int takenInCycle;
  private int slotsInCycle;

  /** Whether a relayed message has found no free slot since the clients were last polled. */
  private boolean isWaitingForSlot;

  /**
   * Whether relayed messages get the next slot of a full ring. Direct messages get the other turn.
   */
  private boolean isRelaysTurn = true;

  private volatile Broken broken = Broken.NONE;

  /** The broken client paths that were last reported. Used only by the apply thread. */
  private Broken reported = Broken.NONE;

  private static final class Route {
    private int standbyId;

    /** The value of {@link SessionFeed#receivedAtNs} after the session's last relayed message. */
    private long relayedAtNs;

    /** The time since which only relayed messages have arrived. */
    private long onlyRelayedSinceNs;
  }

  /**
   * The number of clients that cannot reach the primary directly. The session id and the relaying
   * standby are those of one example: the client with the lowest session id.
   */
  private record Broken(int clients, long sessionId, int standbyId) {
    static final Broken NONE = new Broken(0, 0, 0);
  }

  RelayInbox(
      OperationRing ring,
      ReplicaProtocol protocol,
      Ingress ingress,
      HostConditions host,
      long sessionTimeoutNs,
      NodePorts ports) {
    this.ring = ring;
    this.protocol = protocol;
    operations = ingress.operations();
    sessions = ingress.sessions();
    this.host = host;
    nodeId = protocol.self().nodeId();
    sequences = ring.clientSequences();
    perCycle = ring.capacities().get(Capacity.RELAYED_PER_CYCLE);
    output = ports.network();
    events = ports.events();
    // Leaves time for a relayed keep-alive before the session expires.
    silenceNs = Math.min(MAX_SILENCE_NS, sessionTimeoutNs / 3);
  }

  /**
   * Handles a client message that a standby has relayed.
   *
   * @param delivery an action that passes the message to the {@link Ingress} with {@link
   *     ClientPath#RELAYED}, and returns false if there is no room.
   * @return false if the caller must retry with the same message.
   */
  public boolean onRelayed(int standbyId, long sessionId, BooleanSupplier delivery) {
    if (protocol.role() != NodeRole.PRIMARY || host.isIntakeStopped()) {
      return true; // the client retransmits
    }
    if (!operations.isReadyForRelayed() || perCycle.isReachedBy(takenInCycle)) {
      return false;
    }
    // Relayed messages are polled first. Half of the free slots is left for the other clients.
    long free = ring.freeForClients();
    if (slotsInCycle >= free || (free == 1 && !isRelaysTurn)) {
      isWaitingForSlot |= slotsInCycle == 0;
      return false;
    }
    long lastBefore = sequences.last(sessionId);
    long receivedBeforeNs = sessions.receivedAtNs(sessionId);
    boolean isTaken = delivery.getAsBoolean();
    takenInCycle++;
    // A duplicate needs no slot, and must not use up the relay's turn.
    long left = ring.freeForClients();
    slotsInCycle += left < free ? 1 : 0;
    isRelaysTurn = left > 0;
    long last = sequences.last(sessionId);
    if (last != ClientSequences.UNKNOWN) {
      boolean isDirect = updateRoute(standbyId, sessionId, receivedBeforeNs);
      // Direct operations that overtake the relay are dropped as out of order. So the relay must
      // continue until one of its messages turns out to be unnecessary.
      if (isTaken && isDirect && last == lastBefore) {
        output.requestRelay(sessionId, false);
      }
    }
    return isTaken;
  }

  /**
   * Returns whether the node may poll its clients now. While the ring is full, relayed and direct
   * messages take turns. Otherwise the kind that is polled first after a slot is freed would get
   * every slot. Call this once in each duty cycle.
   */
  boolean mayPollClients() {
    boolean wasWaiting = isWaitingForSlot;
    isWaitingForSlot = false;
    if ((isRelaysTurn && !wasWaiting) || ring.freeForClients() == 0) {
      return true;
    }
    boolean isDirectTurn = !isRelaysTurn;
    isRelaysTurn = true;
    return isDirectTurn;
  }

  /**
   * Records the arrival of a relayed message. Returns whether the client has also reached this node
   * directly since the previous relayed message.
   */
  private boolean updateRoute(int standbyId, long sessionId, long receivedBeforeNs) {
    Route route = routes.get(sessionId);
    boolean isDirect = route == null || route.relayedAtNs != receivedBeforeNs;
    if (route == null) {
      route = new Route();
      routes.put(sessionId, route);
    }
    route.relayedAtNs = sessions.receivedAtNs(sessionId);
    if (isDirect) {
      route.standbyId = standbyId;
      route.onlyRelayedSinceNs = route.relayedAtNs;
    }
    return isDirect;
  }

  /**
   * Periodically checks for silent clients and broken client paths. Call this in every duty cycle,
   * regardless of the node's role.
   */
  void onDuty(long timeNs) {
    takenInCycle = 0;
    slotsInCycle = 0;
    if (isTimeKnown && timeNs - nextCheckNs < 0) {
      return;
    }
    isTimeKnown = true;
    nowNs = timeNs;
    nextCheckNs = nowNs + silenceNs / 3;
    if (protocol.isSequencing() && protocol.view().members().size() > 1) {
      sequences.forEachSession(requestIfSilent);
    }
    checkRoutes();
  }

  /**
   * Asks the standbys to relay a session if its client has been silent for too long. A standby
   * cannot detect that an idle client has lost its path to the primary, because an idle client has
   * no pending messages.
   */
  private void requestIfSilent(long sessionId) {
    if (SessionIds.isRemote(sessionId) && nowNs - sessions.receivedAtNs(sessionId) >= silenceNs) {
      output.requestRelay(sessionId, true);
    }
  }

  private void checkRoutes() {
    int clients = 0;
    long example = Long.MAX_VALUE;
    Long2ObjectHashMap<Route>.KeyIterator ids = routes.keySet().iterator();
    while (ids.hasNext()) {
      long sessionId = ids.nextLong();
      if (!protocol.isSequencing() || sequences.last(sessionId) == ClientSequences.UNKNOWN) {
        ids.remove();
      } else if (isBroken(sessionId, routes.get(sessionId))) {
        clients++;
        example = Math.min(example, sessionId);
      }
    }
    // Direct messages that wait behind a full ring do not show a broken path (L5).
    if (clients == 0) {
      broken = Broken.NONE;
    } else if ((clients != broken.clients() || example != broken.sessionId())
        && !sessions.wasFullWithin(BROKEN_AFTER_NS)) {
      broken = new Broken(clients, example, routes.get(example).standbyId);
    }
  }

  private boolean isBroken(long sessionId, Route route) {
    return route.relayedAtNs == sessions.receivedAtNs(sessionId)
        && route.relayedAtNs - route.onlyRelayedSinceNs >= BROKEN_AFTER_NS
        && nowNs - route.relayedAtNs < MAX_SILENCE_NS;
  }

  /**
   * Raises an event if there is a change in the clients that cannot reach the primary directly.
   * Call this on the apply thread, because the clients' addresses are in the replicated state.
   */
  @SuppressWarnings("ReferenceEquality") // each change is a new object
  void report(ReplicatedState state) {
    Broken current = broken;
    if (current == reported) {
      return;
    }
    Session example = state.session(current.sessionId());
    if (current.clients() == 0) {
      events.onClientPathsRestored();
    } else if (example != null) {
      events.onClientPathBroken(
          example.responseChannel(), nodeId, current.standbyId(), current.clients());
    } else {
      return; // the session is not applied yet, or was just closed
    }
    reported = current;
  }

  /** Returns the number of relayed sessions that are being tracked. */
  public int size() {
    return routes.size();
  }
}
