package io.hotpair.engine.recovery;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.SequenceRange;
import io.hotpair.engine.backup.StateImport;
import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.recovery.Variant.Age;
import io.hotpair.engine.recovery.Variant.Damage;
import io.hotpair.engine.recovery.Variant.Fault;
import io.hotpair.engine.recovery.Variant.Moment;
import io.hotpair.engine.recovery.Variant.Start;
import io.hotpair.engine.replica.ReplicaStatus;
import io.hotpair.journal.DiskDamage;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.agrona.IoUtil;

/**
 * The incidents and the manual's procedures for them. A procedure leaves the cluster serving but
 * does not tidy up: after a forced promotion, the next step finds a primary without a standby.
 */
final class Procedures {
  /** Enough takeovers for a ballot above any that a watchdog could draw without seeing them. */
  private static final int UNSEEN_TAKEOVERS = 3;

  private final Cluster cluster;
  private final Traffic traffic;
  private final Random random;
  private final Operator operator;
  private final Backups backups;
  private final AbandonedHosts abandoned;
  private final Aging aging;
  private final Losses losses;
  private final Interruptions interruptions;

  Procedures(Cluster cluster, Traffic traffic, Random random) {
    this.cluster = cluster;
    this.traffic = traffic;
    this.random = random;
    operator = new Operator(cluster);
    backups = new Backups(cluster);
    abandoned = new AbandonedHosts(cluster, traffic, operator);
    aging = new Aging(cluster, traffic, operator);
    losses = new Losses(cluster, traffic, operator, backups);
    interruptions = new Interruptions(cluster, abandoned, losses);
  }

  void createCluster() throws IOException {
    cluster.addWatchdog().start(0);
    cluster.completePair();
    traffic.restart();
    NodeHost source = any(cluster.nodes);
    aging.takeSnapshot(source, traffic.run());
    backups.runOnce(source);
  }

  /** The primary crashes with operations in flight, and restarts. */
  void failOver(Variant variant) throws IOException {
    if (!variant.options().isEmpty()) {
      requirePair();
    }
    NodeHost primary = cluster.settle().primary();
    long shared = primary.status().applied();
    traffic.gateway.submitBurst(Traffic.BURST);
    primary.kill();
    if (cluster.nodes.size() > 1) {
      traffic.run();
    }
    join(primary, shared, variant);
  }

  /**
   * Starts a replica that has the records up to {@code shared}. The variant may age the cluster
   * before, and interrupt the catch-up.
   */
  private void join(NodeHost joiner, long shared, Variant variant) throws IOException {
    Optional<Age> age = variant.option(Age.class);
    if (age.isPresent()) {
      aging.run(age.get());
    }
    Optional<Moment> moment = variant.option(Moment.class);
    if (moment.isPresent()) {
      interruptions.inCatchUp(
          joiner, shared, moment.get(), variant.option(Fault.class).orElseThrow());
    } else {
      joiner.start(cluster.build());
    }
    if (variant.has(Age.QUIET)) {
      cluster.settle();
      traffic.awaitState(joiner); // A new output could release a join that is stuck.
    }
  }

  /** The active watchdog is lost. The standby takes over, or else a new watchdog does. */
  void takeOver() throws IOException {
    abandoned.add(cluster.settle().watchdog());
    if (cluster.watchdogs.isEmpty()) {
      cluster.addWatchdog().start(0);
    }
  }

  /** All nodes lose power. Only records that no node has fsynced may be lost. */
  void losePower() throws IOException {
    traffic.runDoomed();
    cluster.nodes.forEach(NodeHost::crash);
    long surviving = 0;
    for (NodeHost node : cluster.nodes) {
      surviving = Math.max(surviving, node.losePower());
    }
    if (random.nextBoolean()) {
      restartWatchdogs();
    }
    cluster.startReplicas();
    losses.resumeAfter(surviving);
  }

  /**
   * The primary's host loses power, and its volume is mounted on another host. The standby only
   * crashes, so nothing may be lost if there is one.
   */
  void acceptVolume() throws IOException {
    traffic.run();
    Cluster.Roles roles = cluster.settle();
    cluster.nodes.forEach(NodeHost::crash);
    long surviving = roles.primary().losePower();
    if (roles.standby() != null) {
      roles.standby().stop();
      surviving = Math.max(surviving, roles.standby().status().appended());
    }
    roles.primary().moveVolumeToNewMachine();
    startAndAccept();
    losses.resumeAfter(surviving);
  }

  /** All processes stop, and the nodes' directories move to new hosts without the register. */
  void moveCluster() throws IOException {
    abandoned.addWatchdogs();
    for (NodeHost node : cluster.nodes) {
      node.stop();
      node.moveVolumeToNewMachine();
    }
    cluster.addWatchdog().start(0);
    startAndAccept();
  }

  /** The site is lost, and new hosts start from volume snapshots of the nodes. */
  void rollBack() throws IOException, InterruptedException {
    long copied = traffic.run();
    List<NodeHost> copies = new ArrayList<>();
    cluster.nodes.forEach(NodeHost::crash);
    for (NodeHost node : cluster.nodes) {
      node.stop();
      NodeHost copy = cluster.newNode(node.id);
      copy.copyVolumeOf(node);
      copies.add(copy);
    }
    cluster.startReplicas();
    takeOver();
    traffic.runDoomed();
    abandoned.addSite(AbandonedHosts.Kind.FORMER_MEMBER);
    cluster.nodes.addAll(copies);
    cluster.addWatchdog().start(0);
    startAndAccept();
    losses.resumeAfter(copied);
  }

  private void startAndAccept() throws IOException {
    cluster.startReplicas();
    // A plan covers only the nodes that the watchdog has heard so far, so one run may not suffice.
    cluster.await(
        "the moved directories are accepted",
        () -> operator.decide("accept").isEmpty() && cluster.roles().isPresent());
  }

  /** The primary serves alone and is then lost. The operator promotes the outdated node. */
  void promote() throws IOException {
    long shared = killStandby();
    traffic.runDoomed();
    abandoned.add(cluster.settle().primary());
    startAndPromote(shared);
  }

  /** The watchdog is lost too, after that side has counted its ballots and epochs up. */
  void promoteWithoutRegister() throws IOException {
    long shared = killStandby();
    for (int i = 0; i < UNSEEN_TAKEOVERS; i++) {
      takeOver();
    }
    NodeHost primary = cluster.settle().primary();
    primary.kill();
    primary.start(cluster.build());
    traffic.runDoomed();
    abandoned.addWatchdogs();
    abandoned.add(primary);
    cluster.addWatchdog().start(0);
    startAndPromote(shared);
  }

  /** Each node is promoted while the other is down, so neither knows of the other's promotion. */
  void promoteEach() throws IOException {
    requirePair();
    long shared = traffic.run();
    abandoned.addWatchdogs();
    cluster.nodes.forEach(NodeHost::kill);
    NodeHost second = cluster.nodes.remove(random.nextInt(2));
    cluster.addWatchdog().start(0);
    startAndPromote(shared);
    traffic.runDoomed();
    abandoned.addSite(AbandonedHosts.Kind.RIVAL);
    cluster.nodes.add(second);
    cluster.addWatchdog().start(0);
    startAndPromote(shared);
    if (!cluster.observers.isEmpty()) {
      // The watchdog refuses an observer of the rival's history, and advises this.
      replaceObserver().start(cluster.build());
    }
  }

  /** Returns the last acknowledged record that the standby has. */
  private long killStandby() throws IOException {
    requirePair();
    long shared = traffic.run();
    cluster.settle().standby().kill();
    return shared;
  }

  private void startAndPromote(long shared) throws IOException {
    cluster.startReplicas();
    losses.resumeAfter(losses.promote(shared));
  }

  /** The service throws in the middle of a burst, and the operator skips that operation. */
  void skip() throws IOException {
    traffic.gateway.submitBurst(Traffic.BURST);
    traffic.gateway.submit(-cluster.build());
    traffic.gateway.submitBurst(Traffic.BURST);
    traffic.gateway.skippedRecord = skipFailedOperation();
  }

  /** Waits until the service has thrown on every node. Returns the record that is skipped. */
  long skipFailedOperation() throws IOException {
    cluster.nodes.forEach(NodeHost::awaitFailure);
    cluster.replicas().forEach(NodeHost::stop);
    String notices = cluster.nodes.get(0).log().notices().toString();
    String sequence = Operator.read("hotpair skip (\\d+)", notices);

    for (NodeHost node : cluster.nodes) {
      operator.run(node.settings(), "skip", sequence, "--why", "a test");
    }
    cluster.startReplicas();
    return Long.parseLong(sequence);
  }

  /** The service hangs at the same operation on every node, and later resumes (S5). */
  void hang() throws IOException {
    long applied = traffic.run();
    for (NodeHost node : cluster.nodes) {
      traffic.awaitState(node);
      node.hang();
    }
    traffic.gateway.submitBurst(Traffic.BURST);
    for (NodeHost node : cluster.nodes) {
      cluster.await(
          "node " + node.id + " reports where its service hangs",
          () -> node.log().notices().toString().contains("ChainService.onOperation"));
      ReplicaStatus status = node.status();
      assertTrue(status.isStalled() && !status.isRedundant(), status::toString);
      long record = Long.parseLong(Operator.read("operation at record (\\d+)", status.toString()));
      assertTrue(record > applied && record <= status.appended(), status::toString);
      cluster.await(
          "the health check of node " + node.id + " fails",
          () -> {
            CommandRun check = operator.attempt(node.settings(), "status", "--check");
            return check.exitCode() == 3 && check.out().contains("NOTICE: NODE_STALLED");
          });
    }
    cluster.nodes.forEach(NodeHost::resume);
    cluster.await(
        "the reports end",
        () -> cluster.nodes.stream().noneMatch(node -> node.status().isStalled()));
  }

  /** A node finds its journal or its output log corrupt. */
  void repair(Variant variant) throws IOException {
    requirePair();
    boolean isCold = variant.has(Start.COLD);
    NodeHost node = isCold ? cluster.settle().primary() : any(cluster.nodes);
    DiskDamage log = new DiskDamage(variant.has(Damage.JOURNAL) ? node.directory : node.outputLog);
    long earlier = variant.has(Damage.JOURNAL) ? node.status().appended() : node.lastOutput();
    // A starting node verifies its last segment. It reads an earlier one only in the replay, which
    // a snapshot from the primary would cut short.
    boolean isAtEnd = variant.option(Moment.class).isPresent() || random.nextInt(4) == 0;
    long record = earlier + 1 + random.nextInt(Traffic.BURST);
    while (!isAtEnd && log.isInLastSegment(record)) {
      traffic.fillSegments();
    }
    long shared = traffic.run();
    traffic.awaitState(node);
    if (isCold) {
      cluster.peerOf(node).stop();
      cluster.settle();
    }
    node.stop();
    log.corrupt(isAtEnd ? log.fsynced() : record);
    long repairs = node.log().count(NoticeCode.STORAGE_REPAIRED);
    BooleanSupplier isRepaired = () -> node.log().count(NoticeCode.STORAGE_REPAIRED) > repairs;
    if (isCold) {
      startCold(node, shared, isRepaired);
    } else {
      traffic.run();
      join(node, 0, variant);
    }
    cluster.await("the node repairs itself", isRepaired);
  }

  /** The corrupt node was the last primary. If it stops, the operator promotes the other node. */
  private void startCold(NodeHost corrupt, long shared, BooleanSupplier isRepaired)
      throws IOException {
    // The answers show the state of whichever node serves first.
    traffic.gateway.submitBurst(Traffic.BURST);
    cluster.peerOf(corrupt).start(cluster.build());
    try {
      corrupt.start(cluster.build());
      cluster.await("the node stops or repairs itself", isRepaired);
    } catch (JournalException e) {
      assertTrue(e.getMessage().contains(NoticeCode.STORAGE_CORRUPT.name()), e::toString);
      corrupt.stop();
      losses.resumeAfter(losses.promoteIfBlocked(shared));
      cluster.settle();
      corrupt.start(cluster.build());
    }
  }

  void emptyNode(Variant variant) throws IOException {
    requirePair();
    NodeHost node = any(cluster.nodes);
    node.stop();
    IoUtil.delete(node.directory.toFile(), false);
    traffic.run();
    if (variant.options().isEmpty()) {
      joinWithAnotherService(node);
    }
    join(node, 0, variant);
  }

  /** The node stops at the record or the snapshot that names the cluster's service (S4). */
  private void joinWithAnotherService(NodeHost node) throws IOException {
    CompletableFuture<Throwable> refusal = node.startAnotherService(cluster.build(), "other");
    try {
      cluster.await("the node with another service stops", refusal::isDone);
    } finally {
      node.stop();
    }
    assertContains(refusal.join().getMessage(), "'other'", "name()");
  }

  /** Every replica replaces both of its snapshots, and prunes the records of all earlier steps. */
  void prune(Variant variant) throws IOException {
    aging.run(variant.option(Age.class).orElseThrow());
    if (variant.has(Moment.WRITE)) {
      requirePair();
      interruptions.inSnapshot(
          any(cluster.nodes), traffic.run(), variant.option(Fault.class).orElseThrow());
    }
  }

  void backUp() throws IOException {
    backups.runOnce(any(cluster.replicas()));
    CommandRun verify = CommandRun.of("journal", "verify", backups.directory().toString());
    assertEquals(0, verify.exitCode(), verify::toString);
  }

  /** The site is lost shortly after a run of {@code backup --follow}. */
  void restore() throws IOException, InterruptedException {
    long end = backups.follow(any(cluster.replicas()), traffic.run());
    traffic.runDoomed();
    restoreTo(end);
  }

  /** The operator goes back to any point that the backup claims to cover. */
  void restoreEarlier() throws IOException, InterruptedException {
    backups.follow(any(cluster.replicas()), traffic.run());
    SequenceRange range = any(Backup.restorable(backups.directory()));
    restoreTo(random.nextLong(range.first(), range.last() + 1));
  }

  /** A new cluster takes over the service's state, without the history, sessions and outputs. */
  void importState() throws IOException {
    traffic.run();
    long state = traffic.forgetHistory();
    backups.useNewDirectory();
    StateImport.run(
        cluster.settings(),
        backups.directory(),
        () -> new ChainService(cluster.build(), new ChainService.Hooks() {}),
        service -> service.load(state));
    restoreTo(1);
  }

  private void restoreTo(long sequence) throws IOException {
    abandoned.addSite(AbandonedHosts.Kind.STRANGER);
    cluster.observers.forEach(NodeHost::stop);
    cluster.observers.clear();
    for (int id : cluster.nodeIds()) {
      cluster.addNode(id);
    }
    WatchdogHost watchdog = cluster.addWatchdog();
    cluster.layout().restore(operator, backups.directory(), sequence, cluster.nodes, watchdog);
    watchdog.start(0);
    cluster.startReplicas();
    traffic.loseAfter(sequence);
    traffic.restart();
    backups.useNewDirectory();
    backups.runOnce(cluster.settle().primary());
  }

  /** The node that was abandoned last returns. If there is none, one is replaced first. */
  void returnNode(Variant variant) throws IOException {
    if (!abandoned.hasNode()) {
      requirePair();
      abandoned.add(any(cluster.nodes));
      cluster.completePair();
    }
    abandoned.returnNode(host -> join(host, 0, variant));
  }

  void returnWatchdog() throws IOException {
    if (!abandoned.hasWatchdog()) {
      takeOver();
    }
    abandoned.returnWatchdog();
  }

  /** An observer starts with an empty directory, and stays for the following steps. */
  void addObserver(Variant variant) throws IOException {
    join(replaceObserver(), 0, variant);
  }

  private NodeHost replaceObserver() throws IOException {
    cluster.observers.forEach(NodeHost::stop);
    cluster.observers.clear();
    return cluster.addNode(cluster.observerId());
  }

  /** The nodes and watchdogs are lost. Only what the observer had not received may be lost. */
  void promoteObserver() throws IOException {
    if (cluster.observers.isEmpty()) {
      replaceObserver().start(cluster.build());
      traffic.check();
    }
    NodeHost observer = cluster.observers.remove(0);
    observer.stop();
    long received = observer.status().appended();
    String clusterId = observer.log().last("letIn", "pair");
    traffic.runDoomed();
    abandoned.addSite(AbandonedHosts.Kind.STRANGER);
    cluster.listObserverAsNode();
    observer.configure(cluster.settings());
    cluster.nodes.add(observer);
    cluster.startReplicas();
    WatchdogHost watchdog = cluster.addWatchdog();
    watchdog.createFor(clusterId);
    cluster.await("the observer is promoted", () -> watchdog.force(observer.id));
    backups.onLossAfter(received);
    traffic.loseAfter(received);
    traffic.restart();
  }

  /** A rolling upgrade to a build with a new service version, and without the last build's bug. */
  void upgrade() throws IOException {
    Cluster.Roles roles = cluster.completePair();
    cluster.installNextBuild();
    cluster.observers.forEach(NodeHost::stop);
    restartUnderLoad(roles.standby());
    for (Cluster.Roles now = cluster.settle(); now.primary() == roles.primary(); ) {
      operator.run(now.watchdog().settings(), "move", "--from", now.primary().id);
      now = cluster.settle();
    }
    restartUnderLoad(roles.primary());
    ChainService service = cluster.settle().primary().service();
    cluster.await("the new version is active", () -> service.activeVersion() == cluster.build());
    restartWatchdogs();
  }

  private void restartUnderLoad(NodeHost node) throws IOException {
    traffic.gateway.submitBurst(Traffic.BURST);
    node.stop();
    cluster.startReplicas();
  }

  private void restartWatchdogs() throws IOException {
    for (WatchdogHost watchdog : cluster.watchdogs) {
      watchdog.stop();
      watchdog.start(watchdog.id());
    }
  }

  /** Makes sure that either node can be lost: a new node must first copy the old outputs. */
  private void requirePair() throws IOException {
    cluster.completePair();
    traffic.checkReplicas();
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
