package io.hotpair.engine.console;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.counters.WaitTimes;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.status.NodeStatus;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.engine.tools.DiskUsage;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** What this host's processes say of themselves, as metrics. One thread. */
final class HostMetrics {
  private static final double NS_PER_S = 1e9;
  private static final List<String> ROLES =
      List.of("primary", "hot", "catching up", "recovering", "observer", "silent", "unknown");

  private final Metrics metrics = new Metrics();

  /** Exported even while no process runs, so that alerts can tell that the cluster is down. */
  void add(ShownPair pair) {
    Labels of = Labels.of("cluster", pair.cluster());
    metrics.gauge(
        "hotpair_cluster_nodes",
        "Nodes in the console's settings",
        of,
        TopologySettings.nodesOf(pair.settings()).size());
    metrics.gauge(
        "hotpair_cluster_watchdogs",
        "Watchdogs in the console's settings",
        of,
        pair.watchdogHosts().size());
  }

  void add(
      ShownProcess shown,
      Optional<StorageStatus> storage,
      Optional<WaitTimes.Counted> waits,
      FailoverSteps.Known failovers) {
    ProcessState state = shown.state();
    ProcessFile.Entry process = state.process();
    Labels labels = Labels.of("cluster", shown.settings().get(Setting.CLUSTER));
    Labels of = labels.add("process", process.name());
    metrics.gauge(
        "hotpair_process_up",
        "0 if it has ended without a word, killed or crashed",
        of,
        process.isAlive() ? 1 : 0);
    metrics.gauge(
        "hotpair_process_troubles",
        "Reasons why the pair is not whole, as far as the process knows",
        of,
        state.troubles().size());
    metrics.gauge(
        "hotpair_process_notices",
        "What is refused or degraded: its text is in the status",
        of,
        process.notices().size());
    Collection<String> codes = state.noticeCodes().values();
    for (String code : new TreeSet<>(codes)) {
      metrics.gauge(
          "hotpair_notice",
          "Current notices with this code",
          of.add("code", code),
          Collections.frequency(codes, code));
    }
    if (!process.isAlive()) {
      return;
    }
    seconds("hotpair_process_silent_seconds", "Since its last turn", of, state.own(), "silent ns");
    metrics.gauge(
        "hotpair_disk_wait_seconds",
        "For how long its disk has not answered",
        of,
        state.diskWaitNs() / NS_PER_S);
    if (state.isNode()) {
      addNode(state, of);
      storage.ifPresent(kept -> addStorage(kept, of));
      waits.ifPresent(counted -> addWaits(counted, of));
    } else {
      addWatchdog(state, of, labels);
      metrics.summary(
          "hotpair_watchdog_failover_seconds",
          "From the last sign of a primary that died until its successor took over",
          of,
          failovers.count(),
          failovers.sumNs() / NS_PER_S);
    }
  }

  private void addNode(ProcessState state, Labels of) {
    NodeStatus own = state.own();
    for (String role : ROLES) {
      metrics.gauge(
          "hotpair_node_role",
          "1 for the role that the node has",
          of.add("role", role),
          own.role().equals(role) ? 1 : 0);
    }
    number("hotpair_node_view_version", "Version of its view", of, own, "version");
    number("hotpair_node_epoch", "Epoch of its view", of, own, "epoch");
    number("hotpair_node_held_record", "Last record in its journal", of, own, "held");
    number("hotpair_node_committed_record", "Last committed that it knows", of, own, "committed");
    number("hotpair_node_applied_record", "Last that it has applied", of, own, "applied");
    number("hotpair_node_lag_records", "Records held and not applied", of, own, "lag");
    number("hotpair_node_members", "Nodes in its view", of, own, "members of the view");
    number("hotpair_node_expected_members", "Nodes of the pair", of, own, "nodes of the pair");
    number("hotpair_node_sessions", "Clients with a session", of, own, "sessions");
    total("hotpair_node_outputs", "Outputs that there have been", of, own, "outputs");
    number("hotpair_node_followers", "Who follows outputs here", of, own, "followers");
    number("hotpair_disk_free_bytes", "Free on its disk", of, own, "disk free bytes");
    total(
        "hotpair_snapshot_failures", "Snapshot attempts that failed", of, own, "snapshot failures");
    number(
        "hotpair_snapshot_failing",
        "1 if the last snapshot attempt failed",
        of,
        own,
        "snapshot failing");
    number(
        "hotpair_storage_tasks_failing",
        "Pruning, archiving and preallocation tasks whose last attempt failed",
        of,
        own,
        "failing storage tasks");
    number("hotpair_disk_low", "1 while nothing is taken from clients", of, own, "disk low");
    seconds(
        "hotpair_node_watchdog_silent_seconds",
        "Since the watchdog was heard; absent if it never was",
        of,
        own,
        "watchdog silent ns");
  }

  private void addStorage(StorageStatus kept, Labels of) {
    if (kept.journalBytes() != DiskUsage.UNKNOWN) {
      metrics.gauge(
          "hotpair_journal_bytes", "What its journal takes", of, (double) kept.journalBytes());
    }
    metrics.gauge("hotpair_snapshots", "Snapshots that it has", of, kept.snapshots());
    if (kept.snapshots() > 0) {
      metrics.gauge(
          "hotpair_snapshot_age_seconds",
          "Since the newest was written; absent if there is none",
          of,
          (double) kept.snapshotAgeS());
    }
  }

  private void addWaits(WaitTimes.Counted waits, Labels of) {
    metrics.histogram(
        "hotpair_operation_seconds",
        "From an operation's place in the order to its answer, on the primary",
        of,
        IntStream.range(0, waits.counts().length).mapToDouble(WaitTimes::boundSeconds).toArray(),
        waits.counts(),
        waits.sumNs() / NS_PER_S);
  }

  private void addWatchdog(ProcessState state, Labels of, Labels pair) {
    NodeStatus own = state.own();
    number("hotpair_watchdog_standby", "1 on a standby, 0 on the active one", of, own, "stands by");
    total("hotpair_watchdog_view_changes", "Views that it has granted", of, own, "view changes");
    total("hotpair_watchdog_suspicions", "Nodes taken for dead", of, own, "suspicions");
    total(
        "hotpair_watchdog_false_suspicions",
        "Of these, how many were heard again",
        of,
        own,
        "false suspicions");
    total("hotpair_watchdog_own_stalls", "Times that it stood still", of, own, "own stalls");
    state
        .nodes()
        .forEach(
            (id, node) -> {
              Labels ofNode = pair.add("node", Integer.toString(id));
              metrics.gauge(
                  "hotpair_watchdog_node_serving",
                  "1 for a member that was heard just now",
                  ofNode,
                  node.isServing() ? 1 : 0);
              number("hotpair_watchdog_node_lag_records", "Behind the first", ofNode, node, "lag");
              seconds(
                  "hotpair_watchdog_node_silent_seconds",
                  "Since it was heard; absent if it never was",
                  ofNode,
                  node,
                  "silent ns");
              seconds(
                  "hotpair_watchdog_node_patience_seconds",
                  "After so long it is suspected",
                  ofNode,
                  node,
                  "patience ns");
            });
  }

  private void number(String name, String help, Labels labels, NodeStatus node, String counter) {
    node.known(counter).ifPresent(value -> metrics.gauge(name, help, labels, (double) value));
  }

  private void total(String name, String help, Labels labels, NodeStatus node, String counter) {
    node.known(counter).ifPresent(value -> metrics.counter(name, help, labels, (double) value));
  }

  private void seconds(String name, String help, Labels labels, NodeStatus node, String counter) {
    node.known(counter).ifPresent(ns -> metrics.gauge(name, help, labels, ns / NS_PER_S));
  }

  byte[] text() {
    return metrics.text();
  }
}
