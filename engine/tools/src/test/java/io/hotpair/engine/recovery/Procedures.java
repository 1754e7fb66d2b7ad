package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.backup.Backup;
import io.hotpair.engine.backup.SequenceRange;
import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.config.Setting;
import io.hotpair.journal.DiskDamage;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.NodeFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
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

  Procedures(Cluster cluster, Traffic traffic, Random random) {
    this.cluster = cluster;
    this.traffic = traffic;
    this.random = random;
    operator = new Operator(cluster);
    backups = new Backups(cluster);
    abandoned = new AbandonedHosts(cluster, traffic, operator);
  }

  void createCluster() throws IOException {
    cluster.addWatchdog().create();
    cluster.completePair();
    traffic.restart();
    NodeHost source = any(cluster.nodes);
    takeSnapshot(source);
    backups.runOnce(source);
  }

  /** The primary crashes with operations in flight, and restarts. */
  void failOver() throws IOException {
    NodeHost primary = cluster.settle().primary();
    traffic.gateway.submitBurst(Traffic.BURST);
    primary.kill();
    if (cluster.nodes.size() > 1) {
      traffic.run();
    }
    cluster.startReplicas();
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
    resumeAfter(surviving);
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
    resumeAfter(surviving);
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
    resumeAfter(copied);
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
      addObserver(); // The watchdog refuses an observer of the rival's history, and advises this.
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
    String plan = cluster.awaitValue("a node is promoted", () -> operator.decide("promote"));
    long stated = Long.parseLong(Operator.read("sequence (\\d+) is LOST", plan));
    assertTrue(stated >= shared, "the node had record " + shared + ", but the plan is: " + plan);
    resumeAfter(stated);
  }

  /** The service throws in the middle of a burst, and the operator skips that operation. */
  void skip() throws IOException {
    traffic.gateway.submitBurst(Traffic.BURST);
    traffic.gateway.submit(-cluster.build());
    traffic.gateway.submitBurst(Traffic.BURST);
    cluster.nodes.forEach(NodeHost::awaitFailure);
    cluster.replicas().forEach(NodeHost::stop);
    String notices = cluster.nodes.get(0).log().notices().toString();
    String sequence = Operator.read("hotpair skip (\\d+)", notices);

    for (NodeHost node : cluster.nodes) {
      operator.run(node.settings(), "skip", sequence, "--why", "a test");
    }
    cluster.startReplicas();
  }

  /** A node finds its journal or its output log corrupt while the other node serves. */
  void repair() throws IOException {
    NodeHost node = stopOneOfPair();
    Path log = random.nextBoolean() ? node.directory : node.directory.resolve(NodeFiles.OUTPUTS);
    new DiskDamage(log).corruptLastRecord();
    traffic.run();
    cluster.startReplicas();
    cluster.await(
        "the node repairs itself", () -> !node.log().last("repairing", "keptIn").isEmpty());
  }

  void emptyNode() throws IOException {
    IoUtil.delete(stopOneOfPair().directory.toFile(), false);
    traffic.run();
    cluster.startReplicas();
  }

  private NodeHost stopOneOfPair() throws IOException {
    requirePair();
    NodeHost node = any(cluster.nodes);
    node.stop();
    return node;
  }

  /** Every replica replaces both of its snapshots, and prunes the records of all earlier steps. */
  void prune() throws IOException {
    long earlier = traffic.run();
    traffic.gateway.submitBurst(Cluster.SEGMENT_RECORDS);
    for (NodeHost replica : cluster.replicas()) {
      takeSnapshot(replica);
      takeSnapshot(replica);
      cluster.await(
          "node " + replica.id + " has pruned record " + earlier,
          () -> JournalReader.open(replica.directory).firstSequence() > earlier);
    }
  }

  private void takeSnapshot(NodeHost replica) throws IOException {
    long last = traffic.run();
    cluster.await("record " + last + " is applied", () -> replica.status().applied() >= last);
    operator.run(replica.settings(), "snapshot");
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

  private void restoreTo(long sequence) throws IOException {
    abandoned.addSite(AbandonedHosts.Kind.STRANGER);
    cluster.observers.forEach(NodeHost::stop);
    cluster.observers.clear();
    List<Object> words =
        new ArrayList<>(
            List.of("restore", "--from", backups.directory(), "--to-sequence", sequence));
    for (int id : cluster.nodeIds()) {
      words.addAll(List.of("--node", id + "=" + cluster.addNode(id).directory));
    }
    WatchdogHost watchdog = cluster.addWatchdog();
    words.addAll(List.of("--watchdog", watchdog.settings().get(Setting.DIR)));
    operator.run(watchdog.settings(), words.toArray());
    watchdog.start(0);
    cluster.startReplicas();
    traffic.loseAfter(sequence);
    traffic.restart();
    backups.useNewDirectory();
    backups.runOnce(cluster.settle().primary());
  }

  /** The node that was abandoned last returns. If there is none, one is replaced first. */
  void returnNode() throws IOException {
    if (!abandoned.hasNode()) {
      requirePair();
      abandoned.add(any(cluster.nodes));
      cluster.completePair();
    }
    abandoned.returnNode();
  }

  void returnWatchdog() throws IOException {
    if (!abandoned.hasWatchdog()) {
      takeOver();
    }
    abandoned.returnWatchdog();
  }

  /** An observer starts with an empty directory, and stays for the following steps. */
  void addObserver() throws IOException {
    cluster.observers.forEach(NodeHost::stop);
    cluster.observers.clear();
    cluster.addNode(cluster.observerId()).start(cluster.build());
  }

  /** The nodes and watchdogs are lost. Only what the observer had not received may be lost. */
  void promoteObserver() throws IOException {
    if (cluster.observers.isEmpty()) {
      addObserver();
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

  /** Accepts the loss of all later records. A client that has lost operations must restart. */
  private void resumeAfter(long sequence) throws IOException {
    backups.onLossAfter(sequence);
    if (traffic.loseAfter(sequence)) {
      traffic.gateway.restart();
    }
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
