package io.hotpair.benchmarks.rig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Detects when the JIT compilers of some JVMs have finished, from the CPU time of their compiler
 * threads. This criterion is the same for every system. Without Linux's /proc, the compilers never
 * count as quiet. Not thread-safe.
 */
final class JitActivity {
  /** The share of one core below which the compilers together count as inactive. */
  private static final double ACTIVE_SHARE = 0.05;

  private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(2_500);

  /** Linux truncates thread names, such as "C2 CompilerThread0", to 15 characters. */
  private static final String COMPILER_THREAD = " CompilerThre)";

  private final List<Path> processes;
  private Map<Path, Long> cpuMs;
  private long sampledNs;
  private long activeNs;

  /** Starts observing the processes with the given directories in /proc. */
  JitActivity(List<Path> processes, long nowNs) {
    this.processes = processes;
    cpuMs = read();
    sampledNs = nowNs;
    activeNs = nowNs;
  }

  /** Starts observing the processes with the given ids. */
  static JitActivity of(Stream<Long> pids) {
    return new JitActivity(pids.map(pid -> Path.of("/proc/" + pid)).toList(), System.nanoTime());
  }

  /** Starts observing this process, which runs the clients. */
  static JitActivity ofClient() {
    return of(Stream.of(ProcessHandle.current().pid()));
  }

  /** Returns the compilers' CPU time since the start, or since the previous call of any method. */
  long sampleMs() {
    Map<Path, Long> now = read();
    long usedMs = 0;
    for (Map.Entry<Path, Long> thread : now.entrySet()) {
      usedMs += thread.getValue() - cpuMs.getOrDefault(thread.getKey(), 0L);
    }
    cpuMs = now;
    return usedMs;
  }

  /** Returns whether the compilers have been inactive for a while. Call it about once a second. */
  boolean isQuiet(long nowNs) {
    long usedNs = TimeUnit.MILLISECONDS.toNanos(sampleMs());
    if (cpuMs.isEmpty() || usedNs > ACTIVE_SHARE * (nowNs - sampledNs)) {
      activeNs = nowNs;
    }
    sampledNs = nowNs;
    return nowNs - activeNs >= QUIET_NS;
  }

  /** Returns the CPU time of each compiler thread. A JVM starts and ends such threads on demand. */
  private Map<Path, Long> read() {
    Map<Path, Long> times = new HashMap<>();
    for (Path process : processes) {
      for (Path thread : threadsOf(process)) {
        String stat = statOf(thread);
        if (stat.contains(COMPILER_THREAD)) {
          times.put(thread, ResourceUse.cpuMs(stat));
        }
      }
    }
    return times;
  }

  private static List<Path> threadsOf(Path process) {
    try (Stream<Path> threads = Files.list(process.resolve("task"))) {
      return threads.toList();
    } catch (IOException | UncheckedIOException exited) {
      return List.of();
    }
  }

  private static String statOf(Path thread) {
    try {
      return Files.readString(thread.resolve("stat"));
    } catch (IOException exited) {
      return "";
    }
  }
}
