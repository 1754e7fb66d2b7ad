package io.hotpair.engine.process.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompilerPriorityIT {
  private static final int NICE_FIELD = 16;

  @ParameterizedTest
  @CsvSource({"2, true, true", "16, false, true", "16, true, false"})
  void shouldLowerTheOptimizingCompilerUnlessLaterThreadsCouldInheritThat(
      int processors, boolean isDynamic, boolean isLowered) throws IOException {
    List<String> options =
        new ArrayList<>(
            List.of("-XX:TieredStopAtLevel=4", "-XX:ActiveProcessorCount=" + processors));
    if (isDynamic) {
      options.add("-XX:+UseDynamicNumberOfCompilerThreads");
    }
    Program.Result result =
        Program.of(JavaCommand.of(options, getClass().getName(), List.of())).run();

    int own = niceOf(Path.of("/proc/self"));
    int lowered = Math.min(19, own + CompilerPriority.NICE_INCREMENT);
    assertEquals(0, result.exitCode(), result.err());
    assertEquals(
        "{C2=[" + (isLowered ? lowered : own) + "], others=[" + own + "]}", result.out().strip());
  }

  /** Lowers the priority, and prints the nice values of all threads. */
  public static void main(String[] none) throws IOException {
    CompilerPriority.lower();
    Map<String, Set<Integer>> values = new TreeMap<>();
    try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
      for (Path thread : threads.toList()) {
        try {
          String kind = Files.readString(thread.resolve("comm")).startsWith("C2") ? "C2" : "others";
          int nice = niceOf(thread);
          values.computeIfAbsent(kind, key -> new TreeSet<>()).add(nice);
        } catch (IOException e) {
          // The JVM ends the compiler threads that it no longer needs, at any moment.
        }
      }
    }
    System.out.println(values);
  }

  private static int niceOf(Path thread) throws IOException {
    String stat = Files.readString(thread.resolve("stat"));
    return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICE_FIELD]);
  }
}
