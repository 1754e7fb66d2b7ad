package io.hotpair.benchmarks.rig;

import io.hotpair.engine.lab.harness.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The CPU time of each thread of some processes. With a core for each thread, the busiest one would
 * set the rate. A thread that spins or yields shows its waiting as work.
 */
record ThreadTimes(Map<Task, Long> runNs) {
  /** Threads with less than this share of the busiest one's time get no figure. */
  private static final double LEAST_SHARE = 0.2;

  private static final double NS_PER_US = 1e3;
  private static final double US_PER_S = 1e6;

  /** A thread's directory in /proc, and the first 15 characters of its name. */
  record Task(Path directory, String name) {}

  static ThreadTimes read(List<ChildProcess> processes) {
    Map<Task, Long> runNs = new HashMap<>();
    for (ChildProcess process : processes) {
      try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
        threads.forEach(thread -> add(thread, runNs));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return new ThreadTimes(runNs);
  }

  private static void add(Path thread, Map<Task, Long> runNs) {
    try {
      String name = Files.readString(thread.resolve("comm")).strip();
      String times = Files.readString(thread.resolve("schedstat"));
      runNs.put(new Task(thread, name), Long.parseLong(times.split(" ", -1)[0]));
    } catch (IOException e) {
      // The thread has ended.
    }
  }

  /** Returns the figures since an earlier reading. Of threads with one name, the busiest counts. */
  Map<String, Double> since(ThreadTimes before, long operations) {
    Map<String, Double> microsByName = new TreeMap<>();
    runNs.forEach((task, ns) -> {
      double micros = (ns - before.runNs.getOrDefault(task, 0L)) / NS_PER_US / operations;
      microsByName.merge(task.name(), micros, Math::max);
    });
    double busiest = microsByName.values().stream().reduce(0.0, Math::max);
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("busiest thread µs/op", busiest);
    figures.put("implied answers/s (estimate)", busiest > 0 ? US_PER_S / busiest : 0);
    microsByName.forEach((name, micros) -> {
      if (micros >= LEAST_SHARE * busiest) {
        figures.put("thread " + name + " µs/op", micros);
      }
    });
    return figures;
  }
}
