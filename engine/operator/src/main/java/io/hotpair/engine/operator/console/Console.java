package io.hotpair.engine.operator.console;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.counters.NodeTimes;
import io.hotpair.engine.internal.counters.WaitTimes;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.report.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;

/**
 * Builds the console's HTTP responses. Data that comes from disk is cached. All other data is read
 * again for each request.
 */
final class Console {
  private final Map<String, Settings> processes;
  private final List<ShownPair> pairs;
  private final Collection<String> consoles;
  private final Collection<String> gateways;
  private final Map<String, DiskReadCache<StorageStatus>> storages = new HashMap<>();
  private final Map<Path, DiskReadCache<FailoverSteps.Known>> failovers = new HashMap<>();

  /** Names of the processes that have run in this console's directories, such as node-0. */
  private final Set<String> seen = ConcurrentHashMap.newKeySet();

  Console(
      Map<String, Settings> processes,
      List<ShownPair> pairs,
      Collection<String> consoles,
      Collection<String> gateways) {
    this.processes = processes;
    this.pairs = pairs;
    this.consoles = consoles;
    this.gateways = gateways;
  }

  private List<ShownProcess> find() {
    List<ShownProcess> found = ShownProcess.of(processes);
    found.forEach(shown -> seen.add(shown.state().process().name()));
    return found;
  }

  private synchronized Optional<StorageStatus> storage(ShownProcess shown) {
    return shown.hasStorage()
        ? storages
            .computeIfAbsent(shown.name(), name -> new DiskReadCache<>(shown::readStorage))
            .get()
        : Optional.empty();
  }

  private synchronized FailoverSteps.Known failovers(ProcessFile.Entry process) {
    return failovers
        .computeIfAbsent(
            process.events(), file -> new DiskReadCache<>(new FailoverSteps(file)::read))
        .get()
        .orElse(FailoverSteps.Known.NOTHING);
  }

  /** Returns the JSON status that the web page displays. */
  byte[] status() {
    List<ShownProcess> found = find();
    Json all =
        new Json()
            .put("consoles", consoles)
            .put("gateways", gateways)
            .put("kernelClock", KernelClock.read().map(KernelClock::toJson).orElse(null))
            .put("pairs", pairs.stream().map(pair -> pair.toJson(seen)).toList())
            .put("processes", found.stream().map(this::toJson).toList());
    return all.toString().getBytes(StandardCharsets.UTF_8);
  }

  private Map<String, Object> toJson(ShownProcess shown) {
    ProcessFile.Entry process = shown.state().process();
    Map<String, Object> object = shown.toJson(storage(shown));
    object.put("process", process.name());
    object.put("cluster", shown.settings().get(Setting.CLUSTER));
    object.put("failovers", failovers(process).steps());
    times(shown).ifPresent(times -> put(times, object));
    return object;
  }

  private static void put(NodeTimes.Reading times, Map<String, Object> object) {
    Map<String, Object> stages = new LinkedHashMap<>();
    times
        .stages()
        .forEach((span, counted) -> stages.put(HostMetrics.nameOf(span), toJson(counted)));
    object.put("waits", toJson(times.operations()));
    object.put("stages", stages);
  }

  static Map<String, Object> toJson(WaitTimes.Counted waits) {
    return Map.of(
        "boundsSeconds", DoubleStream.of(waits.boundsSeconds()).boxed().toList(),
        "counts", LongStream.of(waits.counts()).boxed().toList(),
        "sumNs", waits.sumNs());
  }

  private static Optional<NodeTimes.Reading> times(ShownProcess shown) {
    ProcessFile.Entry process = shown.state().process();
    if (!shown.state().isNode() || !process.isAlive()) {
      return Optional.empty();
    }
    try {
      return Optional.of(NodeTimes.read(process.counters(), process.name(), process.group()));
    } catch (IOException e) {
      return Optional.empty(); // The process has just exited.
    }
  }

  /** Returns the metrics in the Prometheus text format. */
  byte[] metrics() {
    HostMetrics metrics = new HostMetrics();
    pairs.forEach(metrics::add);
    KernelClock.read().ifPresent(clock -> pairs.forEach(pair -> metrics.add(clock, pair)));
    for (ShownProcess shown : find()) {
      metrics.add(shown, storage(shown), times(shown), failovers(shown.state().process()));
    }
    return metrics.text();
  }
}
