package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The node and the watchdog that were given up last, with their disks as they were left. */
final class AbandonedHosts {
  /** What must happen when a host returns. */
  enum Kind {
    /** It rejoins without an operator. */
    FORMER_MEMBER,
    /** It had a forced promotion that the cluster may not know of, so it may report a conflict. */
    RIVAL,
    /** It is from before a restore or an observer's promotion, and must have no effect. */
    STRANGER
  }

  /** Starts a former member. */
  interface Join {
    void start(NodeHost host) throws IOException;
  }

  private record Left<T>(T host, Kind kind) {}

  private final Cluster cluster;
  private final Traffic traffic;
  private final Operator operator;
  private Left<NodeHost> node;
  private Left<WatchdogHost> watchdog;

  AbandonedHosts(Cluster cluster, Traffic traffic, Operator operator) {
    this.cluster = cluster;
    this.traffic = traffic;
    this.operator = operator;
  }

  boolean hasNode() {
    return node != null;
  }

  boolean hasWatchdog() {
    return watchdog != null;
  }

  void add(NodeHost host) {
    host.kill();
    cluster.nodes.remove(host);
    node = new Left<>(host, Kind.FORMER_MEMBER);
  }

  void add(WatchdogHost host) {
    host.stop();
    cluster.watchdogs.remove(host);
    watchdog = new Left<>(host, Kind.FORMER_MEMBER);
  }

  void addWatchdogs() throws IOException {
    add(addStandbyWatchdog());
  }

  /** Returns the watchdog that remains. */
  private WatchdogHost addStandbyWatchdog() throws IOException {
    WatchdogHost active = cluster.settle().watchdog();
    List.copyOf(cluster.watchdogs).stream().filter(each -> each != active).forEach(this::add);
    return active;
  }

  /** Gives up all nodes and watchdogs. */
  void addSite(Kind kind) throws IOException {
    addWatchdogs();
    List.copyOf(cluster.nodes).forEach(this::add);
    node = new Left<>(node.host, kind);
    watchdog = new Left<>(watchdog.host, kind);
  }

  /** Starts the node again, instead of any node that has replaced it. */
  void returnNode(Join join) throws IOException {
    NodeHost host = node.host;
    Kind kind = node.kind;
    node = null;
    for (NodeHost replacement : List.copyOf(cluster.nodes)) {
      if (replacement.id == host.id) {
        cluster.completePair();
        traffic.checkReplicas();
        add(replacement);
      }
    }
    traffic.run();
    Cluster.Roles serving = cluster.settle();
    Position acknowledged = host.lastApplied();
    if (kind == Kind.STRANGER) {
      host.start(cluster.build());
      traffic.check();
      host.stop();
      return;
    }
    cluster.nodes.add(host);
    if (kind == Kind.FORMER_MEMBER) {
      join.start(host);
      traffic.run();
    } else {
      host.start(cluster.build());
      traffic.run();
      String promote = "promote --node " + serving.primary().id;
      cluster.await(
          "the rival has joined, or the conflict is resolved",
          () ->
              cluster.roles().isPresent()
                  || cluster.watchdogs.stream()
                      .filter(each -> each.reportsConflict() && each.state().isActive())
                      .anyMatch(each -> operator.decide(promote, each).isPresent()));
    }
    cluster.settle();
    assertTrue(host.keeps(acknowledged), "node " + host.id + " has destroyed " + acknowledged);
  }

  /** Starts the watchdog again with its register, beside the active watchdog. */
  void returnWatchdog() throws IOException {
    WatchdogHost host = watchdog.host;
    Kind kind = watchdog.kind;
    watchdog = null;
    host.start(1 - addStandbyWatchdog().id());
    cluster.watchdogs.add(host);
    BooleanSupplier staysOut =
        () -> kind == Kind.STRANGER || (kind == Kind.RIVAL && host.reportsConflict());
    cluster.await(
        "one watchdog is a standby",
        () ->
            staysOut.getAsBoolean()
                || cluster.watchdogs.stream()
                    .anyMatch(each -> each.state() == WatchdogState.STANDBY));
    if (staysOut.getAsBoolean()) {
      traffic.check();
      host.stop();
      cluster.watchdogs.remove(host);
    }
  }
}
