package io.hotpair.engine.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** One run of a walk: its directory, its progress, and the report of its failure. */
final class WalkRun {
  interface Start {
    void run() throws IOException;
  }

  interface Action<T> {
    void take(T step) throws IOException, InterruptedException;
  }

  final Path root;

  WalkRun(Walkable walk) throws IOException {
    System.out.println("Walking " + walk);
    root = Files.createTempDirectory("hotpair-walk-");
  }

  /**
   * Takes the steps.
   *
   * @param shortened returns the walk that has only the given steps.
   * @param hosts describes the hosts after a failure.
   */
  <T> void take(
      List<T> steps,
      Start start,
      Action<T> action,
      Function<List<T>, Walkable> shortened,
      Object hosts)
      throws IOException {
    List<T> begun = new ArrayList<>();
    try {
      start.run();
      for (T step : steps) {
        long startNs = System.nanoTime();
        begun.add(step);
        action.take(step);
        System.out.println(step + ": " + (System.nanoTime() - startNs) / 1_000_000 + " ms");
      }
    } catch (Exception | AssertionError e) {
      Walkable failed = shortened.apply(begun);
      System.out.println("Failed: " + failed + " in " + root + ": " + e);
      Files.writeString(root.resolve("threads.txt"), threadDump());
      throw new AssertionError(
          "%s%nRepeat with %s%nThe files are in %s%n%s".formatted(e, failed, root, hosts), e);
    }
  }

  void deleteFiles() {
    IoUtil.delete(root.toFile(), false);
  }

  private static String threadDump() {
    StringBuilder text = new StringBuilder();
    Thread.getAllStackTraces()
        .forEach((thread, frames) -> {
          text.append(thread.getName()).append('\n');
          Stream.of(frames).forEach(frame -> text.append("    ").append(frame).append('\n'));
        });
    return text.toString();
  }
}
