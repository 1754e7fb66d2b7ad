package io.hotpair.engine.operator.console;

import java.util.List;

/**
 * The metrics that the console and the gateway export. {@code docs/reference/metrics.md} is
 * generated from this enum.
 */
public enum Metric {
  CLUSTER_NODES(
      Type.GAUGE,
      "hotpair_cluster_nodes",
      "Nodes in the console's settings. Exported even while no process runs.",
      List.of("cluster")),
  CLUSTER_WATCHDOGS(
      Type.GAUGE,
      "hotpair_cluster_watchdogs",
      "Watchdogs in the console's settings.",
      List.of("cluster")),
  BUILD(
      Type.GAUGE,
      "hotpair_build_info",
      "Always 1. The labels identify the build of a running node, watchdog or gateway.",
      List.of("cluster", "process", "version", "commit")),
  PROCESS_UP(
      Type.GAUGE,
      "hotpair_process_up",
      "1 if the process runs, 0 if it crashed or was killed. Absent after a clean shutdown."),
  PROCESS_TROUBLES(
      Type.GAUGE,
      "hotpair_process_troubles",
      "Number of problems, as seen by this process, that prevent full redundancy."),
  PROCESS_NOTICES(Type.GAUGE, "hotpair_process_notices", "Current notices of the process."),
  NOTICE(
      Type.GAUGE,
      "hotpair_notice",
      "Current notices with this code. Absent if there are none.",
      List.of("cluster", "process", "code", "severity")),
  PROCESS_SILENT(
      Type.GAUGE,
      "hotpair_process_silent_seconds",
      "Time since the process last completed a duty cycle."),
  LOG_DROPPED(
      Type.COUNTER,
      "hotpair_log_dropped_lines",
      "Lines of standard output and standard error that were dropped, because their reader was too slow."),
  DISK_WAIT(
      Type.GAUGE,
      "hotpair_disk_wait_seconds",
      "Time for which a write to hotpair.dir has been stalled. 0 if the disk responds."),
  DISK_FREE(
      Type.GAUGE, "hotpair_disk_free_bytes", "Free space on the disk of the node's hotpair.dir."),
  DISK_LOW(
      Type.GAUGE,
      "hotpair_disk_low",
      "1 while free space is below hotpair.disk.low.bytes, which pauses intake."),
  NODE_ROLE(
      Type.GAUGE,
      "hotpair_node_role",
      "1 for the node's current role, 0 for the other roles.",
      List.of("cluster", "process", "role")),
  NODE_VIEW_VERSION(Type.GAUGE, "hotpair_node_view_version", "Version of the node's view."),
  NODE_EPOCH(Type.GAUGE, "hotpair_node_epoch", "Epoch of the node's view."),
  NODE_APPENDED(
      Type.GAUGE,
      "hotpair_node_held_record",
      "Sequence number of the last record in the node's journal."),
  NODE_COMMITTED(
      Type.GAUGE,
      "hotpair_node_committed_record",
      "Sequence number of the last record that the node knows to be committed."),
  NODE_APPLIED(
      Type.GAUGE,
      "hotpair_node_applied_record",
      "Sequence number of the last record that the node has applied."),
  NODE_LAG(
      Type.GAUGE,
      "hotpair_node_lag_records",
      "Records that the node has appended but not applied."),
  NODE_MEMBERS(Type.GAUGE, "hotpair_node_members", "Nodes in the node's view."),
  NODE_EXPECTED_MEMBERS(
      Type.GAUGE,
      "hotpair_node_expected_members",
      "Nodes in hotpair.nodes, without those of the inactive site."),
  NODE_WARM(
      Type.GAUGE, "hotpair_node_warm", "1 once the node's warm-up has finished, and 0 before."),
  NODE_STALLED(
      Type.GAUGE,
      "hotpair_node_stalled_seconds",
      "Time for which a duty thread has made no progress. 0 below hotpair.stall.timeout.ms."),
  NODE_TASK_STALLED(
      Type.GAUGE,
      "hotpair_node_task_stalled_seconds",
      "Time for which the snapshot thread or a listener has made no progress. 0 below 12 times"
          + " hotpair.stall.timeout.ms."),
  NODE_SESSIONS(Type.GAUGE, "hotpair_node_sessions", "Open client sessions."),
  NODE_OUTPUTS(Type.COUNTER, "hotpair_node_outputs", "Outputs that the service has published."),
  NODE_SUBSCRIBERS(Type.GAUGE, "hotpair_node_followers", "Subscribers that this node serves."),
  NODE_WATCHDOG_SILENT(
      Type.GAUGE,
      "hotpair_node_watchdog_silent_seconds",
      "Time since the node last received a message from the watchdog. Absent before the first one."),
  NODE_TIME_AHEAD(
      Type.GAUGE,
      "hotpair_node_time_ahead_seconds",
      "How far the replicated time is ahead of the hosts' clocks."),
  NAKS_SENT(
      Type.COUNTER,
      "hotpair_network_naks_sent",
      "Requests of this process for datagrams that it has missed."),
  NAKS_RECEIVED(
      Type.COUNTER,
      "hotpair_network_naks_received",
      "Requests to this process for datagrams that a receiver has missed."),
  BURSTS_SENT(
      Type.COUNTER,
      "hotpair_network_bursts_sent",
      "Bursts of several datagrams that this process has sent. 0 without UDP offloads."),
  REJECTED_DATAGRAMS(
      Type.COUNTER,
      "hotpair_network_rejected_datagrams",
      "Datagrams that this process has dropped as malformed, unsigned or unexpected."),
  LINK_LAG(
      Type.GAUGE,
      "hotpair_link_lag_outputs",
      "Outputs of the link's stream that its target has not confirmed, on a node of its source.",
      List.of("cluster", "process", "link")),
  LINK_HELD(
      Type.GAUGE,
      "hotpair_link_held_outputs",
      "Outputs of all streams that a node of the link's source must keep for the link.",
      List.of("cluster", "process", "link")),
  OPERATION_LATENCY(
      Type.HISTOGRAM,
      "hotpair_operation_seconds",
      "Time from sequencing an operation to answering it, on the primary."),
  STAGE_LATENCY(
      Type.HISTOGRAM,
      "hotpair_stage_seconds",
      "Time that one in 64 operations has spent in each of the node's stages: waiting, journal, commit, service and answer.",
      List.of("cluster", "process", "stage")),
  CLOCK_OFFSET(
      Type.GAUGE,
      "hotpair_clock_offset_seconds",
      "How far the peer's clock is ahead of this node's. Absent unless heartbeats pass both ways.",
      List.of("cluster", "process", "peer")),
  CLOCK_UNCERTAINTY(
      Type.GAUGE,
      "hotpair_clock_offset_uncertainty_seconds",
      "The true offset differs from the measured offset by at most this much.",
      List.of("cluster", "process", "peer")),
  CLOCK_SYNCHRONIZED(
      Type.GAUGE,
      "hotpair_clock_synchronized",
      "1 if this host's kernel considers its clock synchronized.",
      List.of("cluster")),
  CLOCK_MAX_ERROR(
      Type.GAUGE,
      "hotpair_clock_max_error_seconds",
      "The kernel's upper bound for the error of this host's clock.",
      List.of("cluster")),
  CLOCK_ESTIMATED_ERROR(
      Type.GAUGE,
      "hotpair_clock_estimated_error_seconds",
      "The error of this host's clock, as its time daemon last estimated it.",
      List.of("cluster")),
  JOURNAL_BYTES(Type.GAUGE, "hotpair_journal_bytes", "Disk space that the node's journal uses."),
  SNAPSHOTS(Type.GAUGE, "hotpair_snapshots", "Snapshots on the node's disk."),
  SNAPSHOT_AGE(
      Type.GAUGE,
      "hotpair_snapshot_age_seconds",
      "Age of the newest snapshot. Absent if there is none."),
  SNAPSHOT_BACKLOG(
      Type.GAUGE,
      "hotpair_snapshot_backlog_records",
      "Applied records after the newest snapshot, which a restart would replay."),
  BACKUP_AGE(
      Type.GAUGE,
      "hotpair_backup_age_seconds",
      "Age of the last backup of this node. Absent if the node was never backed up."),
  SNAPSHOT_FAILURES(Type.COUNTER, "hotpair_snapshot_failures", "Snapshot attempts that failed."),
  SNAPSHOT_FAILING(
      Type.GAUGE, "hotpair_snapshot_failing", "1 if the last snapshot attempt failed."),
  STORAGE_TASKS_FAILING(
      Type.GAUGE,
      "hotpair_storage_tasks_failing",
      "Pruning, archiving and preallocation tasks whose last attempt failed."),
  WATCHDOG_STANDBY(
      Type.GAUGE, "hotpair_watchdog_standby", "1 on a standby watchdog, 0 on the active watchdog."),
  WATCHDOG_VIEW_CHANGES(
      Type.COUNTER, "hotpair_watchdog_view_changes", "Views that the watchdog has granted."),
  WATCHDOG_SUSPICIONS(
      Type.COUNTER,
      "hotpair_watchdog_suspicions",
      "Times that the watchdog suspected a node of having failed."),
  WATCHDOG_FALSE_SUSPICIONS(
      Type.COUNTER,
      "hotpair_watchdog_false_suspicions",
      "Suspicions after which the node turned out to be alive."),
  WATCHDOG_OWN_STALLS(
      Type.COUNTER, "hotpair_watchdog_own_stalls", "Times that the watchdog itself was stalled."),
  WATCHDOG_FAILOVER(
      Type.SUMMARY,
      "hotpair_watchdog_failover_seconds",
      "Time from a failed primary's last heartbeat until its successor took over."),
  WATCHDOG_NODE_SERVING(
      Type.GAUGE,
      "hotpair_watchdog_node_serving",
      "1 if the node is in the view and sends heartbeats.",
      List.of("cluster", "node")),
  WATCHDOG_NODE_LAG(
      Type.GAUGE,
      "hotpair_watchdog_node_lag_records",
      "Records between the node's applied position and the longest journal.",
      List.of("cluster", "node")),
  SITE_ACTIVE(
      Type.GAUGE,
      "hotpair_site_active",
      "1 if the site is active, according to this watchdog.",
      List.of("cluster", "site")),
  SITE_LAG_RECORDS(
      Type.GAUGE,
      "hotpair_site_lag_records",
      "Committed records that no node of the site has. Absent while the primary is silent.",
      List.of("cluster", "site")),
  SITE_LAG_SECONDS(
      Type.GAUGE,
      "hotpair_site_lag_seconds",
      "How long the site takes to get a committed record, as the watchdog sees it.",
      List.of("cluster", "site")),
  WATCHDOG_NODE_SILENT(
      Type.GAUGE,
      "hotpair_watchdog_node_silent_seconds",
      "Time since the node's last heartbeat. Absent before the first one.",
      List.of("cluster", "node")),
  WATCHDOG_NODE_TIMEOUT(
      Type.GAUGE,
      "hotpair_watchdog_node_patience_seconds",
      "Current failure-detection timeout for the node.",
      List.of("cluster", "node")),
  FEED_READY(
      Type.GAUGE,
      "hotpair_feed_ready",
      "1 if the feed is being published, otherwise 0.",
      List.of("cluster", "stream")),
  FEED_MESSAGES(
      Type.COUNTER,
      "hotpair_feed_messages",
      "Outputs that the feed has published.",
      List.of("cluster", "stream")),
  FEED_PACKETS(
      Type.COUNTER,
      "hotpair_feed_packets",
      "Packets of the feed, including heartbeats.",
      List.of("cluster", "stream")),
  FEED_EMPTIED(
      Type.COUNTER,
      "hotpair_feed_emptied",
      "Outputs that fit no datagram, and became empty messages.",
      List.of("cluster", "stream")),
  FEED_SKIPPED(
      Type.COUNTER,
      "hotpair_feed_skipped",
      "Outputs that the running feed has not sent, usually because they had expired.",
      List.of("cluster", "stream")),
  FEED_REQUESTS(
      Type.COUNTER,
      "hotpair_feed_requests",
      "Re-requests that were answered from `memory` or the `log`, `ignored` as invalid or foreign, or `dropped` as replaced, expired or over a limit.",
      List.of("cluster", "stream", "result")),
  GATEWAY_READY(
      Type.GAUGE,
      "hotpair_gateway_ready",
      "1 if the gateway reaches a cluster that can commit, otherwise 0.",
      List.of("cluster")),
  GATEWAY_CONNECTIONS(
      Type.GAUGE,
      "hotpair_gateway_connections",
      "Authenticated connections of the gateway.",
      List.of("cluster")),
  GATEWAY_WAITING(
      Type.GAUGE,
      "hotpair_gateway_waiting_connections",
      "Connections that are logging in to the cluster, or that the cluster does not serve.",
      List.of("cluster")),
  GATEWAY_SETTINGS_NOT_APPLIED(
      Type.GAUGE,
      "hotpair_gateway_settings_not_applied",
      "1 if a file of the gateway is faulty, or a changed setting has no effect. `/status` has the reason.",
      List.of("cluster")),
  GATEWAY_CERTIFICATE(
      Type.GAUGE,
      "hotpair_gateway_certificate_remaining_seconds",
      "Time until the file `keystore` has no valid certificate, or until a certificate in the file `client.ca` expires without a successor. After that, it is 0.",
      List.of("cluster", "file")),
  GATEWAY_LOGINS(
      Type.COUNTER, "hotpair_gateway_logins", "Authenticated logins.", List.of("cluster")),
  GATEWAY_UNAUTHENTICATED(
      Type.COUNTER,
      "hotpair_gateway_unauthenticated",
      "Connections that were closed before they were authenticated, including wrong passwords.",
      List.of("cluster")),
  GATEWAY_OPERATIONS(
      Type.COUNTER,
      "hotpair_gateway_operations",
      "Operations that the gateway has passed to the cluster.",
      List.of("cluster")),
  GATEWAY_MESSAGES(
      Type.COUNTER,
      "hotpair_gateway_messages",
      "Answers and outputs that the gateway has passed to clients.",
      List.of("cluster")),
  GATEWAY_ROUND_TRIP(
      Type.HISTOGRAM,
      "hotpair_gateway_round_trip_seconds",
      "Time from passing an operation to the cluster until its answer arrives, for one in 7 operations.",
      List.of("cluster")),
  GATEWAY_ENDINGS(
      Type.COUNTER,
      "hotpair_gateway_endings",
      "Authenticated connections that have ended.",
      List.of("cluster", "reason"));

  /** A Prometheus metric type. */
  public enum Type {
    GAUGE,
    COUNTER,
    HISTOGRAM,
    SUMMARY
  }

  private final Type type;
  private final String baseName;
  private final String help;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> labelNames;

  /** Declares a metric that has one sample for each process. */
  Metric(Type type, String baseName, String help) {
    this(type, baseName, help, List.of("cluster", "process"));
  }

  Metric(Type type, String baseName, String help, List<String> labelNames) {
    this.type = type;
    this.baseName = baseName;
    this.help = help;
    this.labelNames = labelNames;
  }

  public Type type() {
    return type;
  }

  /** Returns the name without the suffix that the Prometheus client adds to a counter. */
  String baseName() {
    return baseName;
  }

  /** Returns the name as it appears in {@code /metrics}. */
  public String exportedName() {
    return type == Type.COUNTER ? baseName + "_total" : baseName;
  }

  public String help() {
    return help;
  }

  public List<String> labelNames() {
    return labelNames;
  }
}
