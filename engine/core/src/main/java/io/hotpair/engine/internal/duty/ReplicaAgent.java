package io.hotpair.engine.internal.duty;

import io.hotpair.engine.internal.adapter.HeartbeatSender;
import io.hotpair.engine.internal.adapter.NodeAdapters;
import io.hotpair.engine.internal.adapter.Registration;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.streams.NodeTransport;
import java.util.function.IntUnaryOperator;
import org.agrona.concurrent.Agent;

/**
 * The sequencing duty cycle. It polls the network, drives the node and sends heartbeats. It never
 * blocks.
 */
public final class ReplicaAgent implements Agent {
  /** Covers the heartbeats that arrive during a pause. Acks and views wait behind them. */
  private static final int CONTROL_LIMIT = 1024;

  /** The maximum number of frames with operations or records per duty cycle. */
  private static final int TURN_LIMIT = 512;

  /**
   * The maximum number of catch-up frames per duty cycle. It is higher than the limit for live
   * records, because a node could otherwise never catch up with a busy primary.
   */
  private static final int CATCH_UP_LIMIT = 2 * TURN_LIMIT;

  /**
   * The number of media driver cycles per duty cycle during catch-up or under a heavy load. A
   * driver cycle moves only one or two datagrams, and on shared cores this thread gets few duty
   * cycles.
   */
  private static final int LONG_ROW = 96;

  /** Sending the answers and outputs of a stage can take longer than the stage itself. */
  private static final int STAGES_IN_LONG_ROW = 5;

  /** The load is heavy if this many records are applied between two duty cycles. */
  private static final int MANY_RECORDS = 64;

  private static final long COUNTER_INTERVAL_NS = 1_000_000;

  /** A heartbeat waits for answers only if the previous duty cycle was this recent. */
  private static final long QUICK_CYCLE_NS = 2_000_000;

  private final MediaDriverLauncher driver;
  private final NodeTransport transport;
  private final Node node;
  private final FsyncAgents fsyncs;
  private final IntUnaryOperator clients;
  private final WakingPorts clientPorts;
  private final WakingPorts peerPorts;
  private final HeartbeatSender heartbeats;
  private final Registration registration;

  private final NodeAdapters adapters;
  private final NodeMonitor monitor;
  private final FailureLatch failure;
  private boolean isReceivingClients = true;
  private boolean isDeclining;
  private long nextCountNs;
  private long applied;
  private long reportedNs;
  private boolean isReportPutOff;

  public ReplicaAgent(
      MediaDriverLauncher driver,
      NodeTransport transport,
      Node node,
      FsyncAgents fsyncs,
      NodeAdapters adapters,
      NodeMonitor monitor,
      FailureLatch failure) {
    this.driver = driver;
    this.transport = transport;
    this.node = node;
    this.fsyncs = fsyncs;
    clients = transport::pollIngress;
    clientPorts = new WakingPorts(driver::endWaitsOn, transport.ingressPort());
    peerPorts = new WakingPorts(driver::endWaitsOn, transport.peerPorts());
    this.adapters = adapters;
    heartbeats = adapters.heartbeats();
    registration = adapters.registration();
    this.monitor = monitor;
    this.failure = failure;
  }

  @Override
  public void onStart() {
    nextCountNs = System.nanoTime();
    reportedNs = nextCountNs;
    for (int port : transport.observerPorts()) {
      driver.endWaitsOn(port, false);
    }
  }

  @Override
  public int doWork() {
    failure.check();
    if (isReportPutOff) {
      report(System.nanoTime());
    }
    int work = invokeDriver();
    work += transport.pollControl(CONTROL_LIMIT);
    // Poll catch-up records first, because they precede the live records.
    work += transport.pollCatchUp(CATCH_UP_LIMIT);
    int records = transport.pollRecords(TURN_LIMIT);
    work += records;
    boolean isGrouping = node.isGrouping();
    int received = isGrouping ? node.intake().poll(clients, TURN_LIMIT) : 0;
    long nowNs = System.nanoTime();
    long position = primaryPosition();
    work += node.onDuty(nowNs);
    if (primaryPosition() != position) {
      driver.send(); // the standby waits for this ack, or for these records (D1)
    }
    fsyncs.onDuty(nowNs);
    updateClientReception(nowNs);
    decline(node.protocol().isInactive());
    chooseWhatWakes(nowNs);
    if (!isGrouping) {
      received = node.intake().poll(clients, TURN_LIMIT);
    }
    work += received;
    if (received > 0) {
      driver.onBusy(nowNs); // a client that sent a query usually sends another soon
    }
    boolean isDutyDue = node.isDutyDue();
    if (isDutyDue || work > 0) {
      nowNs = System.nanoTime(); // a heartbeat may have become due meanwhile
    }
    if (isDutyDue) {
      work += node.onDuty(nowNs);
    }
    if (received > 0 && node.protocol().isSequencing()) {
      driver.send(); // the records leave before the heartbeat, and before older ones are applied
    }
    fsyncs.onDuty(nowNs); // after the send, because the standby's fsync has the longer way
    long divergedAt = failure.divergedAt();
    work += registration.onDuty(transport.control(), nowNs);
    if (!registration.isRegistered()) {
      count(nowNs);
      return work;
    }
    if (divergedAt > 0) {
      // Send a final heartbeat with the diverged digest, so that the primary also detects and
      // records the divergence. This node's newest digest would not do, because the primary may not
      // have applied that far.
      heartbeats.beat(transport.control(), nowNs, divergedAt);
      // Flush now. This agent ends in its next cycle, and on a shared thread nothing else would
      // send the heartbeat.
      work += driver.invoke();
      count(nowNs);
    } else if (records > 0 && nowNs - reportedNs < QUICK_CYCLE_NS) {
      isReportPutOff = true; // the answers leave first, and the next cycle follows at once
    } else {
      report(nowNs);
    }
    return work;
  }

  /** Returns a number that changes when a primary's fsync has ended, or its next one is due. */
  private long primaryPosition() {
    ReplicaProtocol protocol = node.protocol();
    return node.isGrouping() ? protocol.position().held() + protocol.sendable() : 0;
  }

  /** Sends the heartbeat, and updates the counters, if they are due. */
  private void report(long nowNs) {
    isReportPutOff = false;
    reportedNs = nowNs;
    if (heartbeats.onDuty(transport.control(), nowNs)) {
      driver.send(); // send the heartbeat now
    }
    count(nowNs);
  }

  private int invokeDriver() {
    long before = applied;
    applied = node.applied();
    return applied - before >= MANY_RECORDS || node.isCatchingUp()
        ? driver.invokeInARow(LONG_ROW, STAGES_IN_LONG_ROW * node.stageNs())
        : driver.invokeAfterWait();
  }

  private void updateClientReception(long nowNs) {
    // To a client, a node that receives but never responds would look like a firewall.
    boolean shouldReceive = adapters.isReceivingClients(nowNs) && transport.hasCluster();
    if (shouldReceive != isReceivingClients) {
      isReceivingClients = shouldReceive;
      transport.hearClients(shouldReceive);
    }
  }

  /** An inactive node pulls its records, and declines all that has the rate of the orders (X4). */
  private void decline(boolean value) {
    if (value != isDeclining) {
      isDeclining = value;
      driver.decline(transport.feedPort(), value);
      driver.decline(transport.ingressPort(), value);
    }
  }

  /**
   * Chooses the network ports on which a datagram wakes this thread. Client messages wake the
   * primary, an observer or inactive node, and a standby that relays them to the primary. Any other
   * standby only stores client messages, so it can sleep until the primary's record arrives.
   */
  private void chooseWhatWakes(long nowNs) {
    NodeRole role = node.protocol().role();
    clientPorts.onDuty(
        role == NodeRole.PRIMARY || role.isBystander() || node.relay().isActive(), nowNs);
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

    monitor.onDuty(registration, driver, nowNs);
  }

  @Override
  public void onClose() {
    decline(false); // the driver may outlive this replica
    monitor.onClose();
    // An exception from the service can have the same causes, and says nothing about the disk.
    if (failure.mayHaveLostWrites() && node.replicated().failedAt() == 0) {
      try {
        registration.reportFailedWrite(transport.control());
        driver.invokeInARow();
      } catch (RuntimeException | InternalError e) {
        failure.onError(e); // The node must finish stopping, even without the report.
      }
    }
  }

  @Override
  public String roleName() {
    return "hotpair-sequencing";
  }
}
