# Prometheus rules. Every alert has an action, and every paging alert names its runbook in "page".
# A job without honor_labels renames the label cluster to exported_cluster if its targets have that label
# too. The rules group by both, so that one cluster never hides another.
groups:
  - name: hotpair
    rules:
      # The clusters that at least one console reports on. A process that was shut down cleanly leaves
      # no series, and an aggregate over no series is empty, not 0: the rules below start from this.
      - record: hotpair:clusters
        expr: group by (cluster, exported_cluster) (hotpair_cluster_nodes or hotpair_process_up)
      # The size of the view, as each primary or hot standby reports it.
      - record: hotpair:view_members
        expr: >-
          hotpair_node_members
          and on (cluster, exported_cluster, instance, process) hotpair_node_role{role=~"primary|hot"} == 1
      # The members that are known to run, by their own report or by any watchdog's.
      - record: hotpair:live_members
        expr: >-
          count by (cluster, exported_cluster) (group by (cluster, exported_cluster, node) (
            label_replace(hotpair:view_members, "node", "$1", "process", "node-(.+)")
            or hotpair_watchdog_node_serving == 1))
      # The nodes that serve, from the best source that is available:
      # 1. the active watchdog, if it hears any member;
      # 2. a member that hears the active watchdog, which would have removed a dead member;
      # 3. the live members, unless one is missing: without a watchdog the others then wait for it;
      # 4. none.
      - record: hotpair:serving_nodes
        expr: >-
          max by (cluster, exported_cluster) (sum by (cluster, exported_cluster, instance) (
            hotpair_watchdog_node_serving unless on (cluster, exported_cluster, instance) hotpair_watchdog_standby == 1)) > 0
          or min by (cluster, exported_cluster) (
            hotpair:view_members and on (cluster, exported_cluster, instance, process) hotpair_node_watchdog_silent_seconds < 1)
          or (hotpair:live_members unless hotpair:live_members < max by (cluster, exported_cluster) (hotpair:view_members))
          or 0 * hotpair:clusters
      - alert: HotpairNobodyServes
        expr: hotpair:serving_nodes == 0
        for: 5s
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: no node is serving, so clients wait"
          action: Run 'hotpair status' on the watchdog's host, and start the missing nodes and the watchdog.
          page: docs/paged/nobody-serves.md
      - alert: HotpairNoSpare
        expr: hotpair:serving_nodes == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: the primary has no hot standby; if it fails, clients wait"
          action: Start the other node, or run 'hotpair status' on its host to see why it cannot join.
          page: docs/paged/no-spare.md
      # A member does not hear the watchdog, or there is no sign of a watchdog at all.
      # After a watchdog's clean shutdown, the nodes report no duration of its silence.
      - alert: HotpairNoWatchdog
        expr: >-
          group by (cluster, exported_cluster) (
            hotpair:view_members unless on (cluster, exported_cluster, instance, process) hotpair_node_watchdog_silent_seconds <= 5)
          or (hotpair:clusters
            unless on (cluster, exported_cluster) hotpair_node_watchdog_silent_seconds <= 5
            unless on (cluster, exported_cluster) hotpair_process_silent_seconds{process="watchdog"} <= 5)
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: no watchdog is active, so there is no failover"
          action: Start the watchdog. If its host is lost, start it on another host with an empty directory.
          page: docs/paged/no-watchdog.md
      # All consoles of a cluster are down, or Prometheus has no metrics of any cluster.
      - alert: HotpairNoConsole
        expr: >-
          (group by (cluster, exported_cluster) (last_over_time(hotpair_cluster_nodes[1d]) and on (instance) up == 0)
            unless hotpair:clusters)
          or on () absent(hotpair:clusters)
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster \"Hotpair\" }}: no console responds, so the cluster may be down"
          action: Check the hosts and the network, then start the consoles.
          page: docs/paged/no-console.md
      # These two rules cover every notice, except the codes that have a rule of their own.
      - alert: HotpairCriticalNotice
        expr: >-
          hotpair_notice{severity="critical",
            code!~"DISK_LOW|DISK_STALLED|FILES_MISSING|LINK_STOPPED|NODE_STALLED|STANDBY_MISSING|WATCHDOG_UNREACHABLE"}
        for: 30s
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: {{ $labels.code }} is critical; data or service is at risk"
          action: Run 'hotpair status' on that host, and follow that code in docs/notices.md.
          page: docs/paged/critical-notice.md
      - alert: HotpairNotice
        expr: >-
          hotpair_notice{severity="warning",
            code!~"CLOCK_SKEW|CLUSTER_TIME_AHEAD|FILES_DELETED|INACTIVE_NODE_MISSING|INODES_LOW|PREALLOCATION_FAILED|RETENTION_FAILED|SHARED_MEMORY_DELETED|SNAPSHOT_FAILED|TASK_STALLED"}
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: {{ $labels.code }} needs attention"
          action: Run 'hotpair status' on that host, and follow that code in docs/notices.md.
      - alert: HotpairWatchdogMissing
        expr: >-
          count by (cluster, exported_cluster) (hotpair_process_silent_seconds{process="watchdog"} <= 5)
          < max by (cluster, exported_cluster) (hotpair_cluster_watchdogs)
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: one of the configured watchdogs is down, or its console is"
          action: Start the missing watchdog or console. The remaining watchdog still performs failovers.
      # A node whose service hangs can keep its role, so the rules above may count it as serving.
      - alert: HotpairNodeStalled
        expr: hotpair_node_stalled_seconds > 0
        for: 5s
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: a duty thread is stalled; unless another node serves, clients wait"
          action: Run 'hotpair status' on that host. Its notice names the thread and where it hangs.
          page: docs/paged/node-stalled.md
      - alert: HotpairTaskStalled
        expr: hotpair_node_task_stalled_seconds > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: the snapshot thread or a listener is stalled"
          action: Run 'hotpair status' on that host. The event threadStalled shows where the thread hangs.
      # The source still keeps outputs for the link that are more than a minute old: it holds more than
      # it has published since. A healthy link confirms every second, whatever the rate.
      # The lag would not do: it counts one stream, and the published outputs count all streams.
      - alert: HotpairLinkBehind
        expr: >-
          max by (cluster, exported_cluster, link) (
            (hotpair_link_held_outputs > on (cluster, exported_cluster, instance, process) group_left ()
              clamp_min(hotpair_node_outputs_total - hotpair_node_outputs_total offset 1m, 0))
            and on (cluster, exported_cluster, instance, process) hotpair:view_members)
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: the link {{ $labels.link }} is more than a minute behind, and its outputs pile up"
          action: Run 'hotpair status' on the hosts of the link's target. Start the target, or fix what slows or stops it.
          page: docs/paged/link-behind.md
      # The source may have nothing to hold for a stopped link, so only the target knows for sure.
      - alert: HotpairLinkStopped
        expr: group by (cluster, exported_cluster) (hotpair_notice{code="LINK_STOPPED"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: a link has stopped, so this component receives no input from that source"
          action: Run 'hotpair status' on this component's hosts. The notice LINK_STOPPED names the link and the cause.
          page: docs/paged/link-stopped.md
      - alert: HotpairSiteBehind
        expr: max by (cluster, exported_cluster, site) (hotpair_site_lag_seconds) > 10
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: site {{ $labels.site }} is {{ $value | humanizeDuration }} behind, which a disaster would lose"
          action: Run 'hotpair status' on that site's hosts, and check the network between the sites.
      # An idle cluster has no lag, even if its other site is down.
      - alert: HotpairInactiveNodeMissing
        expr: group by (cluster, exported_cluster) (hotpair_notice{code="INACTIVE_NODE_MISSING"})
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: a node of the inactive site is down or cut off"
          action: Run 'hotpair status' on the active watchdog's host to see which, and start it.
      - alert: HotpairDiskHangs
        expr: hotpair_disk_wait_seconds > 1
        for: 5s
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: its disk is stalled"
          action: Check the disk. If it does not recover, kill the process and restart it on another disk.
          page: docs/paged/disk-hangs.md
      - alert: HotpairDiskLow
        expr: hotpair_disk_low == 1
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: the disk is nearly full; as primary, this node pauses intake"
          action: Free space on the disk. Intake resumes without a restart.
          page: docs/paged/disk-low.md
      - alert: HotpairFilesMissing
        expr: hotpair_notice{code="FILES_MISSING"}
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: its files are gone, and it cannot write them again"
          action: Do not stop this node unless another is hot. Run 'hotpair status' on that host for the cause.
          page: docs/paged/files-missing.md
      # The process has restored the files, so these notices last only a minute.
      - alert: HotpairFilesDeleted
        expr: max_over_time(hotpair_notice{code=~"FILES_DELETED|SHARED_MEMORY_DELETED"}[1h])
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: something deletes its files ({{ $labels.code }})"
          action: Find and stop the cleaner. See that code in docs/notices.md.
      - alert: HotpairInodesLow
        expr: hotpair_notice{code="INODES_LOW"}
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: its disk is running out of inodes, and the node would stop"
          action: Delete other programs' small files on that disk ('df -i').
      - alert: HotpairDiskFills
        expr: predict_linear(hotpair_disk_free_bytes[1h], 6 * 3600) < 2e9
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: the disk will be nearly full within 6 hours"
          action: Free disk space, or keep less data (hotpair.retention, hotpair.output.log.bytes).
      - alert: HotpairSnapshotFails
        expr: hotpair_snapshot_failing == 1
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: snapshots fail; the node serves, but its journal grows"
          action: Run 'hotpair status' on that host for the cause. Fix it, then run 'hotpair snapshot'.
      - alert: HotpairBackupStale
        expr: min by (cluster, exported_cluster) (hotpair_backup_age_seconds) > 25 * 3600
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: the newest backup is more than 25 hours old"
          action: Run 'hotpair backup' on a node's host, and read its error. See docs/backup.md.
      - alert: HotpairStorageTaskFails
        expr: hotpair_storage_tasks_failing > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }} {{ $labels.process }}: segments cannot be deleted, archived or preallocated"
          action: Run 'hotpair status' on that host for the cause. The node retries by itself.
      - alert: HotpairSlow
        expr: >-
          histogram_quantile(0.99, sum by (cluster, exported_cluster, le) (rate(hotpair_operation_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: p99 latency is above 100 ms"
          action: Check for a slow disk or network, and for other processes on the nodes' cores.
      - alert: HotpairFalseSuspicions
        expr: increase(hotpair_watchdog_false_suspicions_total[1h]) > 3
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: the watchdog suspects healthy nodes, which causes needless failovers"
          action: Give the nodes dedicated cores, or raise hotpair.patience.floor.us.
      - alert: HotpairClockUnsynchronized
        expr: hotpair_clock_synchronized == 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: the host's clock is not synchronized, so timestamps may drift from UTC"
          action: Check the time daemon ('chronyc tracking'). chrony needs the directive rtcsync.
      # The kernel's state is unknown in most containers, but the nodes still compare their clocks.
      - alert: HotpairClocksDiffer
        expr: group by (cluster, exported_cluster) (hotpair_notice{code="CLOCK_SKEW"})
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: the nodes' clocks differ"
          action: Run 'hotpair status' on a node's host for the offset, and check the hosts' time daemons.
      - alert: HotpairTimeAhead
        expr: group by (cluster, exported_cluster) (hotpair_notice{code="CLUSTER_TIME_AHEAD"})
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ or $labels.exported_cluster $labels.cluster }}: the cluster's time is ahead of the clocks, so timestamps are wrong and timers fire early"
          action: Check the hosts' time source. Run 'hotpair status' on a node's host to see the lead, and when it ends.
          page: docs/paged/time-ahead.md
      - alert: HotpairLogLinesDropped
        expr: increase(hotpair_log_dropped_lines_total[10m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} {{ $labels.process }}: log lines are lost, because their reader is too slow"
          action: Check journald or the container runtime on that host. The process keeps serving.
      - alert: HotpairLabelsRenamed
        expr: >-
          group by (job) (
            hotpair_cluster_nodes{exported_cluster!=""} or hotpair_process_up{exported_process!=""}
            or hotpair_node_role{exported_role!=""} or hotpair_watchdog_node_serving{exported_node!=""})
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "The job {{ $labels.job }} renames Hotpair's labels, so the dashboard and some alerts are wrong"
          action: "Set 'honor_labels: true' in that job."
      - alert: HotpairGatewayNotReady
        expr: hotpair_gateway_ready == 0 or up{job="hotpair-gateway"} == 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: the gateway is down or reaches no serving cluster; its clients need another gateway"
          action: Read the gateway's page /ready for the cause. If the page does not respond, restart the gateway.
      - alert: HotpairGatewayCertificateExpires
        expr: hotpair_gateway_certificate_remaining_seconds < 30 * 86400
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: a certificate in the gateway's {{ $labels.file }} has {{ $value | humanizeDuration }} left; then logins fail"
          action: Renew the certificate that the gateway's log names. See docs/gateway.md.
      - alert: HotpairGatewaySettingsNotApplied
        expr: hotpair_gateway_settings_not_applied == 1
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: the gateway's files are not fully in force, so a removed user may still trade"
          action: Fix the cause that SETTINGS_NOT_APPLIED names in the gateway's log.
      - alert: HotpairConsoleGone
        expr: up{job="hotpair"} == 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: the console does not respond"
          action: Start the console, or check its host. The cluster keeps serving without it.
