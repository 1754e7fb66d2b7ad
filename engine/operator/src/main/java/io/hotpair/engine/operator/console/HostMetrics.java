package io.hotpair.engine.operator.console;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.internal.counters.NodeTimes;
import io.hotpair.engine.internal.counters.WaitTimes;
import io.hotpair.engine.internal.host.TopologySettings;
import io.hotpair.engine.internal.status.LinkBacklog;
import io.hotpair.engine.internal.status.NodeStatus;
import io.hotpair.engine.internal.status.PeerClock;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.engine.kernel.node.ports.StageTimes;
import io.hotpair.engine.operator.inspect.DiskUsage;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/** Converts the status of this host's processes to Prometheus metrics. Not thread-safe. */
final class HostMetrics {
  private static final double NS_PER_S = 1e9;
  private static final double US_PER_S = 1e6;
  private static final List<String> ROLES =
      List.of(
          "primary",
          "hot",
          "catching up",
          "recovering",
          "observer",
          "inactive",
          "silent",
          "unknown");

  private final Metrics metrics = new Metrics();

  /**
   * Adds the metrics of a cluster. These metrics are exported even while no process runs, so that
   * alerts can detect that the cluster is down.
   */
  void add(ShownPair pair) {
    Labels of = Labels.of("cluster", pair.cluster());
    metrics.add(Metric.CLUSTER_NODES, of, TopologySettings.nodesOf(pair.settings()).size());
    metrics.add(Metric.CLUSTER_WATCHDOGS, of, pair.watchdogHosts().size());
  }

  /** Adds the state of this host's clock, with the label of a cluster that depends on it. */
  void add(KernelClock clock, ShownPair pair) {
    Labels of = Labels.of("cluster", pair.cluster());
    metrics.add(Metric.CLOCK_SYNCHRONIZED, of, clock.isSynchronized() ? 1 : 0);
    metrics.add(Metric.CLOCK_MAX_ERROR, of, clock.maxErrorUs() / US_PER_S);
    metrics.add(Metric.CLOCK_ESTIMATED_ERROR, of, clock.estimatedErrorUs() / US_PER_S);
  }

  void add(
      ShownProcess shown,
      Optional<StorageStatus> storage,
      Optional<NodeTimes.Reading> times,
      FailoverSteps.Known failovers) {
    ProcessState state = shown.state();
    ProcessFile.Entry process = state.process();
    Labels labels = Labels.of("cluster", shown.settings().get(Setting.CLUSTER));
    Labels of = labels.add("process", process.name());
    metrics.add(Metric.PROCESS_UP, of, process.isAlive() ? 1 : 0);
    metrics.add(Metric.PROCESS_TROUBLES, of, state.troubles().size());
    metrics.add(Metric.PROCESS_NOTICES, of, process.notices().size());
    Collection<String> codes = state.noticeCodes().values();
    for (String code : new TreeSet<>(codes)) {
      String severity = NoticeCode.valueOf(code).severity().name().toLowerCase(Locale.ROOT);
      Labels ofCode = of.add("code", code).add("severity", severity);
      metrics.add(Metric.NOTICE, ofCode, Collections.frequency(codes, code));
    }
    if (!process.isAlive()) {
      return;
    }
    metrics.add(process.build(), of);
    metrics.add(Metric.LOG_DROPPED, of, (double) process.droppedLogLines());
    seconds(Metric.PROCESS_SILENT, of, state.own(), CounterName.SILENT_NS);
    metrics.add(Metric.DISK_WAIT, of, state.diskWaitNs() / NS_PER_S);
    number(Metric.NAKS_SENT, of, state.own(), CounterName.NAKS_SENT);
    number(Metric.NAKS_RECEIVED, of, state.own(), CounterName.NAKS_RECEIVED);
    number(Metric.BURSTS_SENT, of, state.own(), CounterName.BURSTS_SENT);
    number(Metric.REJECTED_DATAGRAMS, of, state.own(), CounterName.REJECTED_DATAGRAMS);
    if (state.isNode()) {
      addNode(state, of);
      storage.ifPresent(kept -> addStorage(kept, of));
      times.ifPresent(reading -> addTimes(reading, of));
    } else {
      addWatchdog(state, of, labels);
      SiteStatus.of(shown).ifPresent(sites -> addSites(sites, labels));
      metrics.summary(
          Metric.WATCHDOG_FAILOVER, of, failovers.count(), failovers.sumNs() / NS_PER_S);
    }
  }

  private void addNode(ProcessState state, Labels of) {
    NodeStatus own = state.own();
    for (String role : ROLES) {
      metrics.add(Metric.NODE_ROLE, of.add("role", role), own.role().equals(role) ? 1 : 0);
    }
    number(Metric.NODE_VIEW_VERSION, of, own, CounterName.VIEW_VERSION);
    number(Metric.NODE_EPOCH, of, own, CounterName.EPOCH);
    number(Metric.NODE_APPENDED, of, own, CounterName.APPENDED);
    number(Metric.NODE_COMMITTED, of, own, CounterName.COMMITTED);
    number(Metric.NODE_APPLIED, of, own, CounterName.APPLIED);
    number(Metric.NODE_LAG, of, own, CounterName.LAG);
    number(Metric.NODE_MEMBERS, of, own, CounterName.MEMBERS);
    number(Metric.NODE_EXPECTED_MEMBERS, of, own, CounterName.CONFIGURED_NODES);
    number(Metric.NODE_WARM, of, own, CounterName.WARM);
    number(Metric.NODE_SESSIONS, of, own, CounterName.SESSIONS);
    number(Metric.NODE_OUTPUTS, of, own, CounterName.OUTPUTS);
    number(Metric.NODE_SUBSCRIBERS, of, own, CounterName.SUBSCRIBERS);
    number(Metric.DISK_FREE, of, own, CounterName.DISK_FREE_BYTES);
    addSnapshotBacklog(own, of);
    number(Metric.SNAPSHOT_FAILURES, of, own, CounterName.SNAPSHOT_FAILURES);
    number(Metric.SNAPSHOT_FAILING, of, own, CounterName.SNAPSHOT_FAILING);
    number(Metric.STORAGE_TASKS_FAILING, of, own, CounterName.FAILING_STORAGE_TASKS);
    number(Metric.DISK_LOW, of, own, CounterName.DISK_LOW);
    seconds(Metric.NODE_STALLED, of, own, CounterName.STALLED_NS);
    seconds(Metric.NODE_TASK_STALLED, of, own, CounterName.TASK_STALLED_NS);
    seconds(Metric.NODE_WATCHDOG_SILENT, of, own, CounterName.WATCHDOG_SILENT_NS);
    seconds(Metric.NODE_TIME_AHEAD, of, own, CounterName.TIME_AHEAD_NS);
    state.links().forEach((name, link) -> addLink(link, of.add("link", name)));
    state.clocks().forEach((id, clock) -> addClock(clock, of.add("peer", "node-" + id)));
  }

  private void addSnapshotBacklog(NodeStatus own, Labels of) {
    OptionalLong applied = own.known(CounterName.APPLIED);
    OptionalLong newest = own.known(CounterName.SNAPSHOT_SEQUENCE);
    if (applied.isPresent() && newest.isPresent()) {
      long records = Math.max(0, applied.getAsLong() - newest.getAsLong());
      metrics.add(Metric.SNAPSHOT_BACKLOG, of, (double) records);
    }
  }

  private void addClock(PeerClock clock, Labels of) {
    metrics.add(Metric.CLOCK_OFFSET, of, clock.aheadNs() / NS_PER_S);
    metrics.add(Metric.CLOCK_UNCERTAINTY, of, clock.uncertaintyNs() / NS_PER_S);
  }

  private void addLink(LinkBacklog link, Labels of) {
    link.lag().ifPresent(lag -> metrics.add(Metric.LINK_LAG, of, (double) lag));
    link.heldOutputs().ifPresent(held -> metrics.add(Metric.LINK_HELD, of, (double) held));
  }

  private void addStorage(StorageStatus kept, Labels of) {
    if (kept.journalBytes() != DiskUsage.UNKNOWN) {
      metrics.add(Metric.JOURNAL_BYTES, of, (double) kept.journalBytes());
    }
    kept.backup().ifPresent(age -> metrics.add(Metric.BACKUP_AGE, of, (double) age.seconds()));
    metrics.add(Metric.SNAPSHOTS, of, kept.snapshots());
    if (kept.snapshots() > 0) {
      metrics.add(Metric.SNAPSHOT_AGE, of, (double) kept.snapshotAgeS());
    }
  }

  private void addTimes(NodeTimes.Reading times, Labels of) {
    histogram(Metric.OPERATION_LATENCY, of, times.operations());
    times
        .stages()
        .forEach((span, counted) ->
            histogram(Metric.STAGE_LATENCY, of.add("stage", nameOf(span)), counted));
  }

  static String nameOf(StageTimes.Span span) {
    return span.name().toLowerCase(Locale.ROOT);
  }

  private void histogram(Metric metric, Labels of, WaitTimes.Counted waits) {
    metrics.histogram(metric, of, waits.boundsSeconds(), waits.counts(), waits.sumNs() / NS_PER_S);
  }

  private void addSites(SiteStatus sites, Labels pair) {
    Labels active = pair.add("site", sites.active());
    Labels inactive = pair.add("site", sites.inactive());
    metrics.add(Metric.SITE_ACTIVE, active, 1);
    metrics.add(Metric.SITE_ACTIVE, inactive, 0);
    if (sites.lag().isPresent() && sites.lagNs().isPresent()) {
      metrics.add(Metric.SITE_LAG_RECORDS, active, 0);
      metrics.add(Metric.SITE_LAG_RECORDS, inactive, (double) sites.lag().getAsLong());
      metrics.add(Metric.SITE_LAG_SECONDS, active, 0);
      metrics.add(Metric.SITE_LAG_SECONDS, inactive, sites.lagNs().getAsLong() / NS_PER_S);
    }
  }

  private void addWatchdog(ProcessState state, Labels of, Labels pair) {
    NodeStatus own = state.own();
    number(Metric.WATCHDOG_STANDBY, of, own, CounterName.STANDBY);
    number(Metric.WATCHDOG_VIEW_CHANGES, of, own, CounterName.VIEW_CHANGES);
    number(Metric.WATCHDOG_SUSPICIONS, of, own, CounterName.SUSPICIONS);
    number(Metric.WATCHDOG_FALSE_SUSPICIONS, of, own, CounterName.FALSE_SUSPICIONS);
    number(Metric.WATCHDOG_OWN_STALLS, of, own, CounterName.OWN_STALLS);
    state
        .nodes()
        .forEach((id, node) -> {
          Labels ofNode = pair.add("node", Integer.toString(id));
          metrics.add(Metric.WATCHDOG_NODE_SERVING, ofNode, node.isServing() ? 1 : 0);
          number(Metric.WATCHDOG_NODE_LAG, ofNode, node, CounterName.LAG);
          seconds(Metric.WATCHDOG_NODE_SILENT, ofNode, node, CounterName.SILENT_NS);
          seconds(Metric.WATCHDOG_NODE_TIMEOUT, ofNode, node, CounterName.TIMEOUT_NS);
        });
  }

  private void number(Metric metric, Labels labels, NodeStatus node, CounterName counter) {
    node.known(counter).ifPresent(value -> metrics.add(metric, labels, (double) value));
  }

  private void seconds(Metric metric, Labels labels, NodeStatus node, CounterName counter) {
    node.known(counter).ifPresent(ns -> metrics.add(metric, labels, ns / NS_PER_S));
  }

  byte[] text() {
    return metrics.text();
  }
}
