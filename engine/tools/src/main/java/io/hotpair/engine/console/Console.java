package io.hotpair.engine.console;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.counters.WaitTimes;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.text.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** What a console answers. It reads all anew for each question, but for what disks know. */
final class Console {
  private final Map<String, Settings> processes;
  private final List<ShownPair> pairs;
  private final Collection<String> consoles;
  private final Map<String, DiskNews<StorageStatus>> storages = new HashMap<>();
  private final Map<Path, DiskNews<FailoverSteps.Known>> failovers = new HashMap<>();

  Console(Map<String, Settings> processes, List<ShownPair> pairs, Collection<String> consoles) {
    this.processes = processes;
    this.pairs = pairs;
    this.consoles = consoles;
  }

  private synchronized Optional<StorageStatus> storage(ShownProcess shown) {
    return shown.hasStorage()
        ? storages.computeIfAbsent(shown.name(), name -> new DiskNews<>(shown::readStorage)).get()
        : Optional.empty();
  }

  private synchronized FailoverSteps.Known failovers(ProcessFile.Entry process) {
    return failovers
        .computeIfAbsent(process.events(), file -> new DiskNews<>(new FailoverSteps(file)::read))
        .get()
        .orElse(FailoverSteps.Known.NOTHING);
  }

  /** For the page. */
  byte[] status() {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("consoles", consoles);
    all.put("pairs", pairs.stream().map(ShownPair::toJson).toList());
    all.put("processes", ShownProcess.of(processes).stream().map(this::toJson).toList());
    return JsonText.of(all).getBytes(StandardCharsets.UTF_8);
  }

  private Map<String, Object> toJson(ShownProcess shown) {
    ProcessFile.Entry process = shown.state().process();
    Map<String, Object> object = shown.toJson(storage(shown));
    object.put("process", process.name());
    object.put("cluster", shown.settings().get(Setting.CLUSTER));
    object.put("failovers", failovers(process).steps());
    if (shown.state().isNode() && process.isAlive()) {
      waits(process).ifPresent(waits -> object.put("waits", waits));
    }
    return object;
  }

  private static Optional<Map<String, Object>> waits(ProcessFile.Entry process) {
    try {
      WaitTimes.Counted waits = WaitTimes.read(process.counters(), process.name(), process.group());
      DoubleStream bounds =
          IntStream.range(0, waits.counts().length).mapToDouble(WaitTimes::boundSeconds);
      return Optional.of(
          Map.of(
              "boundsSeconds", bounds.boxed().toList(),
              "counts", LongStream.of(waits.counts()).boxed().toList()));
    } catch (IOException e) {
      return Optional.empty(); // it has just ended, or is of an earlier build
    }
  }

  /** For Prometheus. */
  byte[] metrics() {
    HostMetrics metrics = new HostMetrics();
    for (ShownProcess shown : ShownProcess.of(processes)) {
      metrics.add(shown, storage(shown), failovers(shown.state().process()));
    }
    return metrics.text();
  }
}
