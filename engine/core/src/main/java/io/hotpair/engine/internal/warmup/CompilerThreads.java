package io.hotpair.engine.internal.warmup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Finds the threads of this JVM's optimizing compiler (C2), which Java's thread API hides. */
public final class CompilerThreads {
  private static final Path THREADS = Path.of("/proc/self/task");
  private static final String NAME = "C2 CompilerThre"; // Linux keeps 15 characters

  private CompilerThreads() {}

  /** Returns their thread ids in ascending order. The list is empty without C2 or without /proc. */
  public static List<Integer> ids() {
    try (Stream<Path> threads = Files.list(THREADS)) {
      return threads
          .filter(thread -> read(thread.resolve("comm")).startsWith(NAME))
          .map(thread -> Integer.valueOf(thread.getFileName().toString()))
          .sorted(Comparator.naturalOrder())
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  /**
   * Returns for how many milliseconds a thread has been running or waiting for a core, or 0 if the
   * kernel does not report that.
   */
  static long busyMs(int id) {
    String[] fields = read(THREADS.resolve(id + "/schedstat")).split(" ", -1);
    return fields.length < 2
        ? 0
        : TimeUnit.NANOSECONDS.toMillis(Long.parseLong(fields[0]) + Long.parseLong(fields[1]));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return ""; // The thread has ended.
    }
  }
}
