package io.hotpair.engine.internal.warmup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds and times the JIT compilers' threads, which Java's thread API hides. */
public final class CompilerThreads {
  private static final Path SELF = Path.of("/proc/self");

  /** Linux keeps 15 characters of a name such as "C2 CompilerThread0". */
  public static final String ANY = " CompilerThre";

  private static final String C2 = "C2" + ANY;

  private CompilerThreads() {}

  /** Returns the ids of this JVM's C2 threads in ascending order, or none without /proc. */
  public static List<Integer> ids() {
    return find(SELF, C2).stream()
        .map(thread -> Integer.valueOf(thread.getFileName().toString()))
        .sorted()
        .toList();
  }

  /** Returns for how long this JVM's C2 threads have been running or waiting for a core. */
  static LongSupplier busyMs() {
    // Later threads can be left out: the JVM adds them only while the existing threads are busy.
    List<Path> threads = find(SELF, C2);
    return totalMs(threads::stream, 2);
  }

  /**
   * Returns the CPU time of all compiler threads of the processes with these directories in /proc.
   */
  public static LongSupplier cpuMs(List<Path> processes) {
    return cpuMs(processes, ANY);
  }

  /** Like {@link #cpuMs(List)}, for all threads whose names contain the given text. */
  public static LongSupplier cpuMs(List<Path> processes, String name) {
    return totalMs(() -> processes.stream().flatMap(process -> find(process, name).stream()), 1);
  }

  /**
   * Adds up the first fields of the threads' schedstat: the running time, then the waiting time. A
   * thread that has ended keeps its last time. The total is 0 if the kernel reports no times.
   */
  private static LongSupplier totalMs(Supplier<Stream<Path>> threads, int fields) {
    Map<Path, Long> timesNs = new HashMap<>();
    return () -> {
      for (Path thread : threads.get().toList()) {
        String[] times = read(thread.resolve("schedstat")).split(" ", -1);
        if (times.length > fields) {
          timesNs.put(thread, Arrays.stream(times, 0, fields).mapToLong(Long::parseLong).sum());
        }
      }
      return TimeUnit.NANOSECONDS.toMillis(timesNs.values().stream().reduce(0L, Long::sum));
    };
  }

  private static List<Path> find(Path process, String name) {
    try (Stream<Path> threads = Files.list(process.resolve("task"))) {
      return threads.filter(thread -> read(thread.resolve("comm")).contains(name)).toList();
    } catch (IOException | UncheckedIOException exited) {
      return List.of();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return ""; // The thread has ended.
    }
  }
}
