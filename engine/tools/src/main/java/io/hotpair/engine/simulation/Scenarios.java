package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.watchdog.WatchdogState;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Scripted faults that lead to the rare situations for which single rules exist. A correct cluster
 * survives each script. The seed still decides latencies, load and what a power failure loses.
 */
final class Scenarios {
  private static final long MS = 1_000_000;
  private static final long FINE_STEP_NS = 20_000;
  private static final long TIMEOUT_NS = 300 * MS;

  private final SimRun sim;
  private final SimRandom random;
  private final SimWatchdog watchdog;

  /** The roles when the script begins. */
  private final SimNode primary;

  private final SimNode standby;

  /** Runs until the cluster is fully redundant and has committed some operations. */
  Scenarios(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
    sim.require(sim.checks()::isRedundant);
    run(30);
    sim.require(sim.checks()::isRedundant);
    watchdog = sim.watchdog();
    primary = sim.node(watchdog.view().primaryId());
    standby = sim.node((primary.id() + 1) % sim.parameters().nodes());
  }

  /** The primary changes again and again while links fail, so both nodes get uncommitted tails. */
  void divergeJournals() {
    for (int round = 0; round < 40; round++) {
      setLink(primary, standby, random.happens(0.3));
      setLink(standby, primary, random.happens(0.3));
      run(8);
      watchdog.reassignPrimary(round % 2 == 0 ? standby : primary);
    }
  }

  /** Acks of the old primary's uncommitted tail reach its successor, which then steps down. */
  void delayOldAcks() {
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

  /** The standby restarts while the watchdog cannot reach the primary, so the view stays. */
  void restartStandbyWithoutFailover() {
    partition(primary.endpoint(), watchdog.endpoint());
    standby.crash(false, 20 * MS);
    run(100);
  }

  /** A joining replica stops receiving records while the watchdog is slow to add it. */
  void interruptAdmission() {
    standby.crash(false, MS);
    await(() -> !isMember(standby));
    await(() -> primary.disk().kept().newcomer() != null);
    watchdog.stall(25 * MS);
    sim.network().cut(primary.endpoint(), standby.endpoint(), true);
    run(60);
  }

  /** The request that once added a node arrives again, after that node was removed. */
  void repeatAdmitRequest() {
    Frame request = watchdog.lastAdmitRequest();
    partition(primary.endpoint(), standby.endpoint());
    standby.stall(80 * MS);
    await(() -> !isMember(standby));
    run(90);
    repeat(request, watchdog.endpoint());
    run(10);
  }

  /** The only member restarts, and receives an old view that names a deposed primary. */
  void repeatOldView() {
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

  /** The standby is promoted, but loses power before it learns of that. */
  void losePowerBeforePromotion() {
    sim.network().cut(watchdog.endpoint(), standby.endpoint(), true);
    isolate(primary.endpoint());
    await(() -> !isMember(primary));
    standby.crash(true, MS);
    connect(watchdog.endpoint(), standby.endpoint());
    connect(watchdog.endpoint(), primary.endpoint());
    run(100);
  }

  /** The primary is left alone, idle or under load, and loses power. The standby may not know. */
  void losePowerAlone() {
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

  /** A former primary truncates its tail, becomes the only member, and loses power. */
  void losePowerAfterTruncation() {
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
  void losePowerAfterRestart() {
    primary.crash(false, MS);
    standby.crash(false, MS);
    await(() -> primary.isUp() && standby.isUp());
    primary.crash(true, MS);
    standby.crash(true, MS);
    run(100);
  }

  /** The primary's host loses power while the standby is down. */
  void failBothNodes() {
    standby.crash(false, 50 * MS);
    primary.crash(true, MS);
    run(100);
  }

  /** The primary takes a snapshot while a joining replica holds back pruning, and loses power. */
  void losePowerAfterSnapshot() {
    standby.crash(false, 30 * MS);
    await(() -> standby.isUp() && primary.pipeline().heldFrom() != Long.MAX_VALUE);
    standby.stall(50 * MS);
    run(10);
    primary.takeSnapshot();
    run(10);
    primary.crash(true, MS);
    run(20);
  }

  /** The primary returns with an old copy of its directory while the standby is down. */
  void restoreOldDirectory() {
    SimDisk copy = primary.disk().copy(primary.disk().host());
    run(100);
    if (sim.checks().isRedundant() && watchdog.hasNotedMore(primary, copy)) {
      standby.crash(false, 50 * MS);
      sim.faults().mistakes().restore(primary, copy);
      run(100);
    }
  }

  /** Two standbys draw their ballots unaware of each other, and then reach one node each. */
  void takeOverTwice() {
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

  /** After a takeover, the primary restarts and reaches only the deposed watchdog. */
  void returnToDeposedWatchdog() {
    isolate(watchdog.endpoint());
    await(() -> sim.watchdog() != watchdog);
    run(20);
    isolate(primary.endpoint());
    primary.crash(false, 60 * MS);
    connect(primary.endpoint(), watchdog.endpoint());
    run(250);
  }

  /** Each node reaches one watchdog only. */
  void splitCluster() {
    split(watchdog, sim.watchdogs().get(1));
  }

  /** The promoted standby loses power just after the active watchdog has stopped. */
  void loseViewAndWatchdog() {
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
  void crashWatchdogAfterFailover() {
    isolate(primary.endpoint());
    await(() -> !isMember(primary));
    watchdog.crash(10 * MS);
    isolate(standby.endpoint());
    connect(primary.endpoint(), watchdog.endpoint());
    run(200);
  }

  /** The standby is removed without learning of it, while clients still reach it. */
  void isolateStandby() {
    isolate(standby.endpoint());
    run(200);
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

  private void partition(int first, int second) {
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

  private boolean isMember(SimNode node) {
    return watchdog.view().incarnationOf(node.id()) != 0;
  }

  private void run(long ms) {
    sim.runFor(ms * MS);
  }

  private void await(BooleanSupplier condition) {
    await(condition, TIMEOUT_NS);
  }

  /** A script continues if a condition stays false: this seed then misses the situation. */
  private void await(BooleanSupplier condition, long timeoutNs) {
    long deadlineNs = sim.nowNs() + timeoutNs;
    while (!condition.getAsBoolean() && sim.nowNs() < deadlineNs) {
      sim.runFor(FINE_STEP_NS);
    }
  }
}
