package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.cluster.ClientProcess;
import io.hotpair.engine.lab.simulator.cluster.Remounts;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Scripted sequences of faults. Each script creates a rare situation that one protocol rule exists
 * to handle. A correct cluster survives every script. The seed still decides the latencies, the
 * load, and which data a power failure loses.
 */
public final class Scenarios {
  private static final long MS = 1_000_000;
  private static final long FINE_STEP_NS = 20_000;
  private static final long TIMEOUT_NS = 300 * MS;

  final SimRun sim;
  private final SimRandom random;
  final SimWatchdog watchdog;

  /** The node that is primary when the script begins. */
  final SimNode primary;

  final SimNode standby;

  /**
   * Prepares a script by running the simulation until the cluster is fully redundant and has
   * committed some operations.
   */
  public Scenarios(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
    sim.require(sim.checks()::isRedundant);
    run(30);
    sim.require(sim.checks()::isRedundant);
    watchdog = sim.watchdog();
    primary = sim.node(watchdog.view().primaryId());
    standby = sim.node((primary.id() + 1) % sim.parameters().nodes());
  }

  /**
   * Changes the primary repeatedly while links fail, so that both journals end in uncommitted
   * records.
   */
  public void divergeJournals() {
    for (int round = 0; round < 40; round++) {
      setLink(primary, standby, random.happens(0.3));
      setLink(standby, primary, random.happens(0.3));
      run(8);
      watchdog.reassignPrimary(round % 2 == 0 ? standby : primary);
    }
  }

  /** Hangs the standby's service, and has the standby removed while it can still append records. */
  public void rejoinWithHungService() {
    standby.hang(SimNode.Hang.SERVICE);
    standby.stall(60 * MS);
    run(300);
    standby.repair();
  }

  /**
   * Gives each node epochs that the other lacks, so that alignment needs two requests. The old
   * primary then rejoins after the other node has committed its own records.
   */
  public void interleaveEpochs() {
    partition(primary.endpoint(), standby.endpoint());
    for (SimNode next : List.of(standby, primary, standby)) {
      run(10);
      watchdog.reassignPrimary(next);
    }
    run(10);
    primary.crash(false, MS);
    await(() -> !isMember(primary));
    run(10);
    connect(primary.endpoint(), standby.endpoint());
    run(60);
  }

  /**
   * Delays the old primary's acks for its uncommitted records until they reach the new primary.
   * Then makes the old primary the primary again.
   */
  public void delayOldAcks() {
    sim.network().cut(primary.endpoint(), standby.endpoint(), false);
    sim.network().cut(standby.endpoint(), primary.endpoint(), true);
    run(30);
    watchdog.reassignPrimary(standby);
    run(30);
    sim.network().reconnect(primary.endpoint(), standby.endpoint());
    run(5);
    watchdog.reassignPrimary(primary);
    run(20);
  }

  /**
   * Restarts the standby while the watchdog cannot reach the primary, so that the view does not
   * change.
   */
  public void restartStandbyWithoutFailover() {
    partition(primary.endpoint(), watchdog.endpoint());
    standby.crash(false, 20 * MS);
    run(100);
  }

  /**
   * Cuts a joining replica off from the primary's records, and stalls the watchdog before it adds
   * that replica to the view.
   */
  public void interruptAdmission() {
    standby.crash(false, MS);
    await(() -> !isMember(standby));
    await(() -> primary.disk().kept().newcomer() != null);
    watchdog.stall(25 * MS);
    sim.network().cut(primary.endpoint(), standby.endpoint(), true);
    run(60);
  }

  /**
   * Removes a node from the view, and then redelivers the admission request that had originally
   * added the node.
   */
  public void repeatAdmitRequest() {
    Frame request = watchdog.lastAdmitRequest();
    partition(primary.endpoint(), standby.endpoint());
    standby.stall(80 * MS);
    await(() -> !isMember(standby));
    run(90);
    repeat(request, watchdog.endpoint());
    run(10);
  }

  /**
   * Restarts the only member, and redelivers to it an old view in which a deposed node is still
   * primary.
   */
  public void repeatOldView() {
    Frame oldView = watchdog.wire().lastViewTo(standby.id());
    isolate(primary.endpoint());
    await(() -> !isMember(primary));
    run(30);
    long incarnation = standby.incarnation();
    standby.crash(false, MS);
    await(() -> watchdog.register().metadata().latestIncarnation(standby.id()) > incarnation);
    partition(standby.endpoint(), watchdog.endpoint());
    await(() -> standby.isUp() && standby.incarnation() > incarnation);
    repeat(oldView, standby.endpoint());
    connect(primary.endpoint(), standby.endpoint());
    run(40);
  }

  /**
   * Causes the standby's promotion, and cuts the standby's power before it receives the new view.
   */
  public void losePowerBeforePromotion() {
    sim.network().cut(watchdog.endpoint(), standby.endpoint(), true);
    isolate(primary.endpoint());
    await(() -> !isMember(primary));
    standby.crash(true, MS);
    connect(watchdog.endpoint(), standby.endpoint());
    connect(watchdog.endpoint(), primary.endpoint());
    run(100);
  }

  /**
   * Makes the primary the only member, and then cuts its power. The primary may be idle or under
   * load. The standby may not know that it was removed from the view.
   */
  public void losePowerAlone() {
    if (random.happens(0.4)) {
      Arrays.stream(sim.clients()).forEach(client -> client.crash(80 * MS));
    }
    partition(standby.endpoint(), watchdog.endpoint());
    sim.network().cut(standby.endpoint(), primary.endpoint(), true);
    await(() -> primary.protocol().view().members().size() == 1);
    run(5);
    long last = primary.disk().last();
    await(() -> primary.disk().last() > last, 10 * MS);
    primary.crash(true, MS);
    run(100);
  }

  /**
   * Makes a former primary truncate its uncommitted records, become the only member, and then lose
   * power.
   */
  public void losePowerAfterTruncation() {
    partition(primary.endpoint(), standby.endpoint());
    run(10);
    watchdog.reassignPrimary(standby);
    connect(primary.endpoint(), standby.endpoint());
    run(30);
    standby.crash(false, 200 * MS);
    await(() -> !isMember(standby));
    run(30);
    primary.crash(true, MS);
    run(50);
  }

  /** Both processes restart, and then both hosts lose power. */
  public void losePowerAfterRestart() {
    primary.crash(false, MS);
    standby.crash(false, MS);
    await(() -> primary.isUp() && standby.isUp());
    primary.crash(true, MS);
    standby.crash(true, MS);
    run(100);
  }

  /** The primary's host loses power while the standby is down. */
  public void failBothNodes() {
    standby.crash(false, 50 * MS);
    primary.crash(true, MS);
    run(100);
  }

  /**
   * Makes the primary take a snapshot and then lose power. Meanwhile, a joining replica keeps the
   * primary from pruning its journal.
   */
  public void losePowerAfterSnapshot() {
    standby.crash(false, 30 * MS);
    await(() -> standby.isUp() && primary.pipeline().heldFrom() != Long.MAX_VALUE);
    standby.stall(50 * MS);
    run(10);
    primary.takeSnapshot();
    run(10);
    primary.crash(true, MS);
    run(20);
  }

  public Remounts remount() {
    return new Remounts(sim);
  }

  /** Restarts the only member with a copy from an earlier view, which must stay detected (I2). */
  public void restoreOldView() {
    SimDisk disk = primary.disk();
    SimDisk old = disk.copy(disk.host());
    standby.end();
    BooleanSupplier isReplaced = () -> watchdog.view().primaryId() != primary.id();
    sim.require(() ->
        isReplaced.getAsBoolean()
            || watchdog.register().lastSeen(primary.id()).ownVersion() > old.ownVersion());
    if (isReplaced.getAsBoolean()) {
      // A false suspicion has promoted the standby just as it ended.
      standby.revive();
      new Scenarios(sim, random).restoreOldView();
      return;
    }
    primary.end();
    SimDisk newest = disk.copy(disk.host());
    sim.faults().mistakes().restore(primary, old);
    primary.revive();
    run(200);
    sim.require(() ->
        watchdog
            .protocol()
            .blocker()
            .filter(it -> it.reason() instanceof Reason.DirectoryRolledBack)
            .isPresent());
    primary.end();
    disk.restoreFrom(newest);
    primary.revive();
    standby.revive();
  }

  /** Restarts the primary with an old copy of its directory while the standby is down. */
  public void restoreOldDirectory() {
    SimDisk copy = primary.disk().copy(primary.disk().host());
    run(100);
    if (sim.checks().isRedundant() && watchdog.hasNotedMore(primary, copy)) {
      standby.crash(false, 50 * MS);
      sim.faults().mistakes().restore(primary, copy);
      run(100);
    }
  }

  /**
   * Makes two standby watchdogs choose their ballots without knowing of each other. Then partitions
   * the network so that each watchdog reaches a different node.
   */
  public void takeOverTwice() {
    SimWatchdog first = sim.watchdogs().get(1);
    SimWatchdog second = sim.watchdogs().get(2);
    watchdog.suspend();
    await(() -> first.protocol().state() == WatchdogState.PREPARING);
    sim.processes().forEach(node -> sim.network().cut(node.endpoint(), second.endpoint(), true));
    await(() -> second.protocol().state() == WatchdogState.PREPARING);
    sim.processes().forEach(node -> connect(node.endpoint(), second.endpoint()));
    run(40);
    split(first, second);
  }

  /**
   * Causes a watchdog takeover, and then restarts the primary so that it reaches only the deposed
   * watchdog.
   */
  public void returnToDeposedWatchdog() {
    isolate(watchdog.endpoint());
    await(() -> sim.watchdog() != watchdog);
    run(20);
    isolate(primary.endpoint());
    primary.crash(false, 60 * MS);
    connect(primary.endpoint(), watchdog.endpoint());
    run(250);
  }

  /**
   * Partitions the network so that the nodes cannot reach each other, and each node reaches a
   * different watchdog.
   */
  public void splitCluster() {
    split(watchdog, sim.watchdogs().get(1));
  }

  /** The promoted standby loses power just after the active watchdog has stopped. */
  public void loseViewAndWatchdog() {
    SimWatchdog successor = sim.watchdogs().get(1);
    partition(standby.endpoint(), successor.endpoint());
    isolate(primary.endpoint());
    await(() -> !isMember(primary));
    run(30);
    watchdog.suspend();
    standby.crash(true, 20 * MS);
    connect(primary.endpoint(), successor.endpoint());
    connect(standby.endpoint(), successor.endpoint());
    await(() -> !successor.protocol().isStandingBy());
    partition(standby.endpoint(), successor.endpoint());
    run(200);
  }

  /** The watchdog restarts just after a failover, and then reaches only the old primary. */
  public void crashWatchdogAfterFailover() {
    isolate(primary.endpoint());
    await(() -> !isMember(primary));
    watchdog.crash(10 * MS);
    isolate(standby.endpoint());
    connect(primary.endpoint(), watchdog.endpoint());
    run(200);
  }

  /**
   * Partitions the standby so that it is removed from the view without knowing it. Clients can
   * still reach the standby.
   */
  public void isolateStandby() {
    isolate(standby.endpoint());
    run(200);
  }

  /** Isolates the standby when it knows a client's session, but not yet the session's name. */
  public void isolateStandbyDuringALogin() {
    ClientProcess client = sim.clients()[0];
    // The moment between the session and its name is short, so one login rarely suffices.
    for (int round = 0; round < 6; round++) {
      client.crash(0);
      await(client::hasFoundCluster);
      isolateStandby();
      sim.processes().forEach(node -> connect(node.endpoint(), standby.endpoint()));
      connect(watchdog.endpoint(), standby.endpoint());
      await(sim.checks()::isRedundant);
    }
  }

  private void split(SimWatchdog ofPrimary, SimWatchdog ofStandby) {
    partition(primary.endpoint(), standby.endpoint());
    partition(primary.endpoint(), ofStandby.endpoint());
    partition(standby.endpoint(), ofPrimary.endpoint());
    run(300);
  }

  /** Partitions a process from all nodes and watchdogs, but not from the clients. */
  private void isolate(int endpoint) {
    sim.processes().forEach(node -> partition(endpoint, node.endpoint()));
    sim.watchdogs().forEach(each -> partition(endpoint, each.endpoint()));
  }

  void partition(int first, int second) {
    if (first != second) {
      sim.network().cut(first, second, true);
      sim.network().cut(second, first, true);
    }
  }

  private void connect(int first, int second) {
    sim.network().reconnect(first, second);
    sim.network().reconnect(second, first);
  }

  private void setLink(SimNode from, SimNode to, boolean isUp) {
    sim.network().reconnect(from.endpoint(), to.endpoint());
    if (!isUp) {
      sim.network().cut(from.endpoint(), to.endpoint(), true);
    }
  }

  private void repeat(Frame frame, int endpoint) {
    sim.network().stray(endpoint, frame.stream(), endpoint, List.of(frame), sim.nowNs());
  }

  boolean isMember(SimNode node) {
    return watchdog.view().incarnationOf(node.id()) != 0;
  }

  void run(long ms) {
    sim.runFor(ms * MS);
  }

  void await(BooleanSupplier condition) {
    await(condition, TIMEOUT_NS);
  }

  /**
   * Runs the simulation until the condition is true or the timeout passes. A timeout is not a
   * failure: it means only that this seed does not reach the scripted situation.
   */
  private void await(BooleanSupplier condition, long timeoutNs) {
    long deadlineNs = sim.nowNs() + timeoutNs;
    while (!condition.getAsBoolean() && sim.nowNs() < deadlineNs) {
      sim.runFor(FINE_STEP_NS);
    }
  }

  /** A standby joins by a snapshot, and makes room on its disk. */
  public void joinWithLittleSpace() {
    sim.endFaultPhase();
    sim.heal();
    CrampedJoin.run(sim, random);
  }
}
