package io.hotpair.engine.operator.console;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.counters.NodeTimes;
import io.hotpair.engine.internal.counters.WaitTimes;
import io.hotpair.engine.internal.status.LastBackup;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.engine.internal.text.Build;
import io.prometheus.metrics.model.snapshots.Labels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Simulates the metrics that Prometheus scrapes from a cluster that has settled after a fault. This
 * class sets the counters, and the console's real code converts them to metrics. The hosts are n0,
 * n1, w0 and optionally w1.
 */
final class ScrapedCluster {
  /** The fault that affects a host's process. */
  enum Fault {
    KILLED,
    STOPPED,
    FROZEN,
    HOST_DOWN,
    /** Only the console is down. The process keeps running. */
    CONSOLE_DOWN
  }

  private static final long NOW_NS = TimeUnit.HOURS.toNanos(1);
  private static final long LONG_AGO_NS = TimeUnit.SECONDS.toNanos(30);
  private static final long JUST_NOW_NS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long HOT = 3;
  private static final long PRIMARY = 4;
  private static final double[] BOUNDS_SECONDS = {0.001, 5, 10, Double.POSITIVE_INFINITY};
  private static final int BUCKETS = BOUNDS_SECONDS.length;

  private final String name;
  private final List<String> hosts;
  private final Fault fault;
  private final Set<String> hit;
  private final Map<String, Map<String, Long>> overrides = new HashMap<>();
  private final Map<String, StorageStatus> storage = new HashMap<>();
  private final Map<String, Double> gateway = new HashMap<>();
  private final SortedMap<String, String> notices = new TreeMap<>();
  private long droppedLogLines;
  private boolean hasTargetLabel;
  private boolean isClockFree;
  private final long[] waits = new long[BUCKETS];

  ScrapedCluster(String name, List<String> hosts, Fault fault, Set<String> hit) {
    this.name = name;
    this.hosts = hosts;
    this.fault = fault;
    this.hit = hit;
  }

  /** Returns the same cluster before the fault. */
  ScrapedCluster healthy() {
    return new ScrapedCluster(name, hosts, fault, Set.of());
  }

  ScrapedCluster with(String host, String counter, long value) {
    overrides.computeIfAbsent(host, any -> new HashMap<>()).put(counter, value);
    return this;
  }

  /** Gives both nodes a link, and lets them publish this many outputs a minute on all streams. */
  ScrapedCluster withLink(long outputsPerMinute, long lag, long held) {
    for (String node : List.of("n0", "n1")) {
      with(node, "outputs", outputsPerMinute);
      with(node, "link trades -> clearing: lag", lag);
      with(node, "link trades -> clearing: held outputs", held);
    }
    return this;
  }

  ScrapedCluster withNoticeOnNodes(NoticeCode code) {
    notices.put(code.name(), code.message("Details."));
    return this;
  }

  ScrapedCluster withBackup(String host, Duration age) {
    LastBackup last = new LastBackup(Instant.EPOCH, 1, "");
    StorageStatus.BackupAge backup = new StorageStatus.BackupAge(last, age.toSeconds());
    storage.put(host, new StorageStatus(0, 0, 0, 0, 0, 0, 0, "", 0, Optional.of(backup)));
    return this;
  }

  ScrapedCluster withDroppedLogLines() {
    droppedLogLines = 7;
    return this;
  }

  ScrapedCluster withUnsynchronizedClock() {
    isClockFree = true;
    return this;
  }

  /** Has a job without honor_labels scrape targets that have the label cluster=prod. */
  ScrapedCluster withTargetLabel() {
    hasTargetLabel = true;
    return this;
  }

  ScrapedCluster withSlowOperations() {
    waits[BUCKETS - 2] = 1_000;
    return this;
  }

  ScrapedCluster withGateway(boolean isUp, boolean isReady) {
    gateway.put("up" + gatewayInstance() + "job=\"hotpair-gateway\"}", isUp ? 1.0 : 0.0);
    return isUp ? withGatewayMetric(Metric.GATEWAY_READY, isReady ? 1 : 0) : this;
  }

  ScrapedCluster withGatewayMetric(Metric metric, double value, String... labels) {
    Metrics metrics = new Metrics();
    metrics.add(metric, Labels.of(labels).add("cluster", name), value);
    addSamples(new String(metrics.text(), StandardCharsets.UTF_8), gatewayInstance(), gateway);
    return this;
  }

  private String gatewayInstance() {
    return "{instance=\"" + name + "-gateway\",";
  }

  String name() {
    return name;
  }

  boolean runs(String host) {
    return hosts.contains(host) && (!hit.contains(host) || fault == Fault.CONSOLE_DOWN);
  }

  boolean hasConsole(String host) {
    return !hit.contains(host) || (fault != Fault.HOST_DOWN && fault != Fault.CONSOLE_DOWN);
  }

  /** A standby watchdog takes over only with a promise from every member. */
  boolean hasActiveWatchdog() {
    return runs("w0") || (runs("w1") && runs("n0") && runs("n1"));
  }

  /** Only an active watchdog removes a dead node from the view. */
  private boolean isMember(String node) {
    return runs(node) || !hasActiveWatchdog() || (!runs("n0") && !runs("n1"));
  }

  /** Returns the samples by series, including the {@code instance} label that Prometheus adds. */
  Map<String, Double> scrape() {
    Map<String, Double> samples = new TreeMap<>(gateway);
    for (String host : hosts) {
      String instance = "{instance=\"" + name + "-" + host + "\",";
      samples.put("up" + instance + "job=\"hotpair\"}", hasConsole(host) ? 1.0 : 0.0);
      String page = hasConsole(host) ? metrics(host) : "";
      addSamples(
          hasTargetLabel ? page.replace("cluster=", "cluster=\"prod\",exported_cluster=") : page,
          instance,
          samples);
    }
    return samples;
  }

  private static void addSamples(String page, String instance, Map<String, Double> samples) {
    for (String line : page.lines().toList()) {
      if (!line.startsWith("#")) {
        int end = line.lastIndexOf(' ');
        samples.put(
            line.substring(0, end).replace("{", instance), Double.valueOf(line.substring(end)));
      }
    }
  }

  private String metrics(String host) {
    Settings settings = Settings.defaults().with(Setting.CLUSTER, name);
    if (hosts.contains("w1")) {
      settings = settings.with(Setting.WATCHDOGS, "127.0.0.1:20450,127.0.0.1:20451");
    }
    HostMetrics metrics = new HostMetrics();
    ShownPair pair = new ShownPair("", settings, List.of(), "");
    metrics.add(pair);
    metrics.add(new KernelClock(!isClockFree, 1, 1), pair);
    if (runs(host) || fault != Fault.STOPPED) {
      metrics.add(
          new ShownProcess(host, state(host), settings),
          Optional.ofNullable(storage.get(host)),
          Optional.of(
              new NodeTimes.Reading(new WaitTimes.Counted(BOUNDS_SECONDS, waits, 0), Map.of())),
          FailoverSteps.Known.NOTHING);
    }
    return new String(metrics.text(), StandardCharsets.UTF_8);
  }

  private ProcessState state(String host) {
    boolean isNode = host.startsWith("n");
    String process = isNode ? "node-" + host.substring(1) : "watchdog";
    boolean isAlive = runs(host) || fault == Fault.FROZEN;
    Map<String, Long> counters = new HashMap<>();
    if (isAlive) {
      // A frozen process's counters stay as they were before the fault.
      ScrapedCluster known = runs(host) ? this : healthy();
      Map<String, Long> own = isNode ? known.ofNode(host) : known.ofWatchdog(host);
      own.put("turned at ns", NOW_NS - (runs(host) ? JUST_NOW_NS : LONG_AGO_NS));
      own.putAll(overrides.getOrDefault(host, Map.of()));
      own.forEach((label, value) -> counters.put(process.replace('-', ' ') + " " + label, value));
    }
    Path path = Path.of(host);
    return ProcessState.of(
        new ProcessFile.Entry(
            process,
            1,
            Build.CURRENT,
            null,
            isAlive,
            path,
            path,
            "",
            path,
            isNode ? notices : new TreeMap<>(),
            droppedLogLines),
        counters,
        NOW_NS);
  }

  private long roleOf(String node) {
    return node.equals("n0") || !isMember("n0") ? PRIMARY : HOT;
  }

  private Map<String, Long> ofNode(String node) {
    Map<String, Long> counters = new HashMap<>();
    counters.put("role", roleOf(node));
    counters.put("members of the view", isMember("n0") && isMember("n1") ? 2L : 1L);
    counters.put("watchdog silent ns", hasActiveWatchdog() ? JUST_NOW_NS : LONG_AGO_NS);
    counters.put("disk free bytes", 100L << 30);
    counters.put("disk low", 0L);
    return counters;
  }

  private Map<String, Long> ofWatchdog(String watchdog) {
    Map<String, Long> counters = new HashMap<>();
    boolean isActive = watchdog.equals("w0") || (!runs("w0") && hasActiveWatchdog());
    counters.put("stands by", isActive ? 0L : 1L);
    counters.put("false suspicions", 0L);
    for (String node : List.of("n0", "n1")) {
      String row = "node " + node.substring(1) + " ";
      counters.put(row + "role", roleOf(node));
      counters.put(row + "member", isMember(node) ? 1L : 0L);
      counters.put(row + "silent ns", runs(node) ? JUST_NOW_NS : LONG_AGO_NS);
      counters.put(row + "patience ns", JUST_NOW_NS);
    }
    return counters;
  }
}
