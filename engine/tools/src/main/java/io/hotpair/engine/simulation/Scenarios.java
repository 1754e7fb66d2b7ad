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

  private final World world;
  private final Chance chance;
  private final SimWatchdog watchdog;

  /** The roles when the script begins. */
  private final SimNode primary;

  private final SimNode standby;

  /** Runs until the cluster is fully redundant and has committed some operations. */
  Scenarios(World world, Chance chance) {
    this.world = world;
    this.chance = chance;
    world.require(world.checks()::isRedundant);
    run(30);
    world.require(world.checks()::isRedundant);
    watchdog = world.watchdog();
    primary = world.node(watchdog.view().primaryId());
    standby = world.node((primary.id() + 1) % world.swarm().nodes());
  }

  /** The primary changes again and again while links fail, so both nodes get uncommitted tails. */
  void divergeJournals() {
    for (int round = 0; round < 40; round++) {
      setLink(primary, standby, chance.happens(0.3));
      setLink(standby, primary, chance.happens(0.3));
      run(8);
      watchdog.reassignPrimary(round % 2 == 0 ? standby : primary);
    }
  }

  /** Acks of the old primary's uncommitted tail reach its successor, which then steps down. */
  void delayOldAcks() {
    world.network().cut(primary.endpoint(), standby.endpoint(), false);
    world.network().cut(standby.endpoint(), primary.endpoint(), true);
    run(30);
    watchdog.reassignPrimary(standby);
    run(30);
    world.network().mend(primary.endpoint(), standby.endpoint());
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
    world.network().cut(primary.endpoint(), standby.endpoint(), true);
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
    await(() -> watchdog.register().ledger().latestIncarnation(standby.id()) > incarnation);
    partition(standby.endpoint(), watchdog.endpoint());
    await(() -> standby.isUp() && standby.incarnation() > incarnation);
    repeat(oldView, standby.endpoint());
    connect(primary.endpoint(), standby.endpoint());
    run(40);
  }

  /** The standby is promoted, but loses power before it learns of that. */
  void losePowerBeforePromotion() {
    world.network().cut(watchdog.endpoint(), standby.endpoint(), true);
    isolate(primary.endpoint());
    await(() -> !isMember(primary));
    standby.crash(true, MS);
    connect(watchdog.endpoint(), standby.endpoint());
    connect(watchdog.endpoint(), primary.endpoint());
    run(100);
  }

  /** The primary is left alone, idle or under load, and loses power. The standby may not know. */
  void losePowerAlone() {
    if (chance.happens(0.4)) {
      Arrays.stream(world.clients()).forEach(client -> client.crash(80 * MS));
    }
    partition(standby.endpoint(), watchdog.endpoint());
    world.network().cut(standby.endpoint(), primary.endpoint(), true);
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
    if (world.checks().isRedundant() && watchdog.hasNotedMore(primary, copy)) {
      standby.crash(false, 50 * MS);
      world.faults().mixUps().restore(primary, copy);
      run(100);
    }
  }

  /** Two standbys draw their ballots unaware of each other, and then reach one node each. */
  void takeOverTwice() {
    SimWatchdog first = world.watchdogs().get(1);
    SimWatchdog second = world.watchdogs().get(2);
    watchdog.suspend();
    await(() -> first.protocol().state() == WatchdogState.PREPARING);
    world
        .processes()
        .forEach(node -> world.network().cut(node.endpoint(), second.endpoint(), true));
    await(() -> second.protocol().state() == WatchdogState.PREPARING);
    world.processes().forEach(node -> connect(node.endpoint(), second.endpoint()));
    run(40);
    split(first, second);
  }

  /** After a takeover, the primary restarts and reaches only the deposed watchdog. */
  void returnToDeposedWatchdog() {
    isolate(watchdog.endpoint());
    await(() -> world.watchdog() != watchdog);
    run(20);
    isolate(primary.endpoint());
    primary.crash(false, 60 * MS);
    connect(primary.endpoint(), watchdog.endpoint());
    run(250);
  }

  /** Each node reaches one watchdog only. */
  void splitCluster() {
    split(watchdog, world.watchdogs().get(1));
  }

  /** The promoted standby loses power just after the active watchdog has stopped. */
  void loseViewAndWatchdog() {
    SimWatchdog successor = world.watchdogs().get(1);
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
    world.processes().forEach(node -> partition(endpoint, node.endpoint()));
    world.watchdogs().forEach(each -> partition(endpoint, each.endpoint()));
  }

  private void partition(int first, int second) {
    if (first != second) {
      world.network().cut(first, second, true);
      world.network().cut(second, first, true);
    }
  }

  private void connect(int first, int second) {
    world.network().mend(first, second);
    world.network().mend(second, first);
  }

  private void setLink(SimNode from, SimNode to, boolean isUp) {
    world.network().mend(from.endpoint(), to.endpoint());
    if (!isUp) {
      world.network().cut(from.endpoint(), to.endpoint(), true);
    }
  }

  private void repeat(Frame frame, int endpoint) {
    world.network().stray(endpoint, frame.stream(), endpoint, List.of(frame), world.nowNs());
  }

  private boolean isMember(SimNode node) {
    return watchdog.view().incarnationOf(node.id()) != 0;
  }

  private void run(long ms) {
    world.runFor(ms * MS);
  }

  private void await(BooleanSupplier condition) {
    await(condition, TIMEOUT_NS);
  }

  /** A script continues if a condition stays false: this seed then misses the situation. */
  private void await(BooleanSupplier condition, long timeoutNs) {
    long deadlineNs = world.nowNs() + timeoutNs;
    while (!condition.getAsBoolean() && world.nowNs() < deadlineNs) {
      world.runFor(FINE_STEP_NS);
    }
  }
}
