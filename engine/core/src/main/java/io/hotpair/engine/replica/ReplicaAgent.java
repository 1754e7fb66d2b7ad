package io.hotpair.engine.replica;

import io.hotpair.engine.internal.adapter.HeartbeatSender;
import io.hotpair.engine.internal.adapter.NodeAdapters;
import io.hotpair.engine.internal.adapter.Registration;
import io.hotpair.engine.internal.counters.NodeCounters;
import io.hotpair.engine.internal.host.ClockNotices;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.ReplicaProtocol;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.repair.RepairTrigger;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.Journal;
import io.hotpair.transport.MediaDriverLauncher;
import io.hotpair.transport.NodeTransport;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.agrona.concurrent.Agent;

/**
 * The sequencing thread: polls the network, drives the node, beats. It only polls, and never waits.
 */
final class ReplicaAgent implements Agent {
  private static final int CONTROL_LIMIT = 32;

  /**
   * Operations, or records, of one turn. Where threads share cores a node has some thousand turns a
   * second and no more, so this bounds its rate; half a millisecond's work at most.
   */
  private static final int TURN_LIMIT = 512;

  /** More than of live records, or a node that is busy with those would never catch up. */
  private static final int CATCH_UP_LIMIT = 2 * TURN_LIMIT;

  /**
   * Turns of the media driver in one of this thread's while a node catches up, on both sides: each
   * brings or sends a datagram or two, and where threads share cores this one has few turns.
   */
  private static final int CATCH_UP_ROW = 96;

  private static final long COUNTER_INTERVAL_NS = 1_000_000;

  /** Far longer than a heartbeat interval, or than a working watchdog needs to drop a member. */
  private static final long SILENT_NS = 1_000_000_000;

  private final MediaDriverLauncher driver;
  private final NodeTransport transport;
  private final Node node;
  private final IntUnaryOperator clients;
  private final WakingPorts clientPorts;
  private final WakingPorts peerPorts;
  private final Journal journal;
  private final HeartbeatSender heartbeats;
  private final Registration registration;

  private final NodeAdapters adapters;
  private final ClockNotices clockNotices;
  private final NodeCounters counters;
  private final Runnable showStorage;
  private final RepairTrigger repair;
  private final RoleNotices notices;
  private final FailureLatch failure;
  private boolean isHearingClients = true;
  private long nextCountNs;

  ReplicaAgent(
      MediaDriverLauncher driver,
      NodeTransport transport,
      Node node,
      Journal journal,
      NodeAdapters adapters,
      ClockNotices clockNotices,
      NodeCounters counters,
      Runnable showStorage,
      RepairTrigger repair,
      RoleNotices notices,
      FailureLatch failure) {
    this.driver = driver;
    this.transport = transport;
    this.node = node;
    clients = transport::pollIngress;
    clientPorts = new WakingPorts(driver::endWaitsOn, transport.ingressPort());
    peerPorts = new WakingPorts(driver::endWaitsOn, transport.peerPorts());
    this.journal = journal;
    this.adapters = adapters;
    heartbeats = adapters.heartbeats();
    registration = adapters.registration();
    this.clockNotices = clockNotices;
    this.counters = counters;
    this.showStorage = showStorage;
    this.repair = repair;
    this.notices = notices;
    this.failure = failure;
  }

  @Override
  public void onStart() {
    nextCountNs = System.nanoTime();
    for (int port : transport.observerPorts()) {
      driver.endWaitsOn(port, false);
    }
  }

  @Override
  public int doWork() {
    failure.check();
    int work = isCatchingUp() ? driver.invokeInARow(CATCH_UP_ROW) : driver.invokeInARow();
    work += transport.pollControl(CONTROL_LIMIT);
    // What catch-up brings comes before the live records that follow it.
    work += transport.pollCatchUp(CATCH_UP_LIMIT);
    work += transport.pollRecords(TURN_LIMIT);
    long turnNs = System.nanoTime();
    work += node.onDuty(turnNs);
    hearClientsWhenNear(turnNs);
    chooseWhatWakes(turnNs);
    int heard = node.pollIngress(clients, TURN_LIMIT);
    work += heard;
    long nowNs = System.nanoTime();
    if (heard > 0) {
      driver.onBusy(nowNs); // who asks a question asks another one soon
    }
    work += node.onDuty(nowNs);
    long divergedAt = failure.divergedAt();
    work += registration.onDuty(transport.control(), nowNs);
    if (!registration.isPassed()) {
      count(nowNs);
      return work;
    }
    if (divergedAt > 0) {
      // The last one, so that the primary, too, sees and keeps the digest that differs. Not this
      // node's newest: the primary need not have applied that far and would have nothing to
      // compare.
      heartbeats.beat(transport.control(), nowNs, divergedAt);
      // On a shared thread nobody else would put it on the wire: this agent ends with the next
      // turn.
      work += driver.invoke();
    } else if (heartbeats.onDuty(transport.control(), nowNs)) {
      driver.invoke(); // puts it on the wire
    }
    count(nowNs);
    return work;
  }

  /** Whether this node, or one that it sends records to, is behind. */
  private boolean isCatchingUp() {
    return !node.sharedRole().isAnswering() || node.heldFrom() != Long.MAX_VALUE;
  }

  private void hearClientsWhenNear(long nowNs) {
    boolean isToHear = adapters.isReceivingClients(nowNs);
    if (isToHear != isHearingClients) {
      isHearingClients = isToHear;
      transport.hearClients(isToHear);
    }
  }

  /**
   * Client messages are urgent for the primary, for an observer, and for a standby that relays
   * them. Any other standby only stores them, and is woken by the record that follows.
   */
  private void chooseWhatWakes(long nowNs) {
    NodeRole role = node.protocol().role();
    clientPorts.onDuty(
        role == NodeRole.PRIMARY || role == NodeRole.OBSERVER || node.relay().isActive(), nowNs);
    peerPorts.onDuty(node.isAwaitingPeers(), nowNs);
  }

  private void count(long nowNs) {
    if (nowNs - nextCountNs < 0) {
      return;
    }
    nextCountNs = nowNs + COUNTER_INTERVAL_NS;
    if (!node.isIdle()) {
      driver.onBusy(nowNs);
    }
    ReplicaProtocol protocol = node.protocol();
    counters.role(protocol.role(), protocol.view());
    counters.state(node);
    node.sharedRole().progress(protocol.committed(), isMemberSilent(protocol, nowNs));
    showStorage.run();
    repair.onDuty(nowNs);
    if (registration.isPassed()) {
      clockNotices.onDuty(nowNs);
    }
    counters.progress(
        journal.lastSequence(),
        protocol.committed(),
        node.applied(),
        protocol.watchdogSilentNs(nowNs));
    if (!registration.isTurnedAway()) { // else it has told why
      notices.look(
          protocol.role(),
          protocol.watchdogSilentNs(nowNs),
          primarySilentNs(protocol, nowNs),
          node.applied(),
          nowNs);
    }
  }

  /** A node outside the view does not receive every member's heartbeats, so it cannot tell. */
  private static boolean isMemberSilent(ReplicaProtocol protocol, long nowNs) {
    if (protocol.role() != NodeRole.PRIMARY && protocol.role() != NodeRole.HOT) {
      return false;
    }
    List<Member> members = protocol.view().members();
    for (int i = 0; i < members.size(); i++) {
      int id = members.get(i).nodeId();
      if (id != protocol.self().nodeId() && protocol.peers().silentNs(id, nowNs) > SILENT_NS) {
        return true;
      }
    }
    return false;
  }

  private static long primarySilentNs(ReplicaProtocol protocol, long nowNs) {
    int primaryId = protocol.view().primaryId();
    boolean isOther = primaryId != View.NO_PRIMARY && protocol.role() != NodeRole.PRIMARY;
    return isOther ? protocol.peers().silentNs(primaryId, nowNs) : 0;
  }

  @Override
  public String roleName() {
    return "hotpair-sequencing";
  }
}
