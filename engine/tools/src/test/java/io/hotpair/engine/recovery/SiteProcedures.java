package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.operator.NotDoneException;
import io.hotpair.engine.internal.operator.SwitchRequests;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.recovery.SiteWalk.After;
import io.hotpair.engine.recovery.SiteWalk.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Takes the steps of a {@link SiteWalk}. Site 0 has the nodes 0 and 1 and watchdog 0. */
final class SiteProcedures {
  private static final List<String> NAMES = List.of("east", "west");

  private final Cluster cluster;
  private final Traffic traffic;
  private final Operator operator;
  private final Losses losses;

  SiteProcedures(Cluster cluster, Traffic traffic) {
    this.cluster = cluster;
    this.traffic = traffic;
    operator = new Operator(cluster);
    losses = new Losses(cluster, traffic, operator, new Backups(cluster));
  }

  void create() throws IOException {
    cluster.addSite();
    for (int id = 0; id < 4; id++) {
      cluster.addNode(id);
    }
    cluster.startReplicas();
    cluster.addWatchdog().start(0);
    cluster.settle();
    cluster.addWatchdog().start(1);
    traffic.restart();
    traffic.check();
  }

  void take(SiteWalk.Switch step) throws IOException {
    int origin = activeSite();
    int target = 1 - origin;
    long shared = traffic.run();
    traffic.checkReplicas();
    boolean isLoss = step.fault().compareTo(Fault.LOSE_ORIGIN) >= 0;
    if (!isLoss) {
      traffic.gateway.submitBurst(Traffic.BURST);
    }
    if (step.after() != After.NOTHING) {
      cluster.await(
          "the switch begins",
          () -> cluster.watchdogs.stream().anyMatch(each -> begins(each, target)));
      awaitStep(step.after(), target);
    }
    switch (step.fault()) {
      case NONE -> {}
      case REVERSE -> cluster.watchdogs.forEach(each -> begins(each, origin));
      case KILL_PRIMARY -> cluster.runningPrimary().ifPresent(NodeHost::kill);
      case KILL_TARGET_NODE -> nodesOf(target).get(0).kill();
      case KILL_WATCHDOG -> restart(cluster.watchdogs.get(origin));
      case KILL_ALL -> {
        cluster.killNodes();
        for (WatchdogHost watchdog : cluster.watchdogs) {
          restart(watchdog);
        }
      }
      case LOSE_ORIGIN -> lose(origin, shared, step.after() == After.NOTHING);
      case LOSE_TARGET -> lose(target, shared, false);
      case POWER_FAILURE -> losePower(origin, shared);
    }
    cluster.startReplicas();
    // Whatever has happened, repeating the command must end the switch.
    cluster.await(
        "the command succeeds",
        () ->
            cluster.watchdogs.stream()
                .anyMatch(each ->
                    operator
                            .attempt(each.settings(), "switch", "--to", NAMES.get(target))
                            .exitCode()
                        == 0));
    cluster.await(
        "the target's watchdog is active",
        () -> cluster.roles().filter(roles -> roles.watchdog().id() == target).isPresent());
    assertEquals(target, activeSite());
    traffic.check();
  }

  private static boolean begins(WatchdogHost watchdog, int site) {
    try {
      new SwitchRequests(Path.of(watchdog.settings().get(Setting.DIR)))
          .ask(SwitchRequests.Step.BEGIN, NAMES.get(site), 60);
      return true;
    } catch (NotDoneException e) {
      return false;
    }
  }

  /** The steps follow each other within milliseconds, so the fault may come one step later. */
  private void awaitStep(After step, int target) throws IOException {
    cluster.await(
        "the switch has " + step,
        () ->
            cluster.nodes.stream()
                .map(node -> node.status().view())
                .anyMatch(view ->
                    switch (step) {
                      case NOTHING, BEGUN -> true;
                      case ADMITTED ->
                          view.members().stream().anyMatch(member -> member.nodeId() / 2 == target);
                      case MOVED -> view.primaryId() / 2 == target;
                      case ACTIVATED ->
                          view.members().stream().allMatch(member -> member.nodeId() / 2 == target);
                    }));
  }

  private void lose(int site, long shared, boolean hasOwnRecords) throws IOException {
    if (hasOwnRecords) {
      nodesOf(1 - site).forEach(NodeHost::kill);
      traffic.runDoomed();
    }
    Position last = nodesOf(site).get(0).lastApplied();
    WatchdogHost watchdog = cluster.watchdogs.remove(site);
    watchdog.stop();
    nodesOf(site).forEach(NodeHost::crash);
    nodesOf(site).forEach(NodeHost::stop);
    for (NodeHost node : nodesOf(1 - site)) {
      if (!node.isRunning()) {
        node.start(cluster.build());
      }
    }
    losses.resumeAfter(losses.promoteIfBlocked(shared));
    traffic.run();
    cluster.watchdogs.add(site, watchdog);
    watchdog.start(site);
    cluster.startReplicas();
    traffic.checkReplicas();
    assertEquals(1 - site, activeSite(), "the lost site returns as the inactive one");
    assertTrue(nodesOf(site).get(0).keeps(last), "lost records are set aside");
  }

  private void losePower(int site, long shared) throws IOException {
    nodesOf(site).forEach(NodeHost::crash);
    for (NodeHost node : nodesOf(site)) {
      node.losePower();
    }
    cluster.startReplicas();
    cluster.await(
        "a node serves or is promoted",
        () -> cluster.hasPrimary() || losses.tryPromote(shared).isPresent());
  }

  private static void restart(WatchdogHost watchdog) throws IOException {
    watchdog.stop();
    watchdog.start(watchdog.id());
  }

  private int activeSite() throws IOException {
    return cluster.settle().primary().id / 2;
  }

  private List<NodeHost> nodesOf(int site) {
    return cluster.nodes.subList(2 * site, 2 * site + 2);
  }
}
