package io.hotpair.engine.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * A series of steps on a new cluster.
 *
 * @param seed selects what a step leaves open, such as the node to damage. Timing is not
 *     repeatable.
 */
record Walk(long seed, List<Step> steps) {
  private static final int RANDOM_LENGTH = 40;

  /** Parses a list of steps such as {@code skip,empty_node}. */
  static Walk parse(long seed, String names) {
    return new Walk(
        seed,
        Stream.of(names.split(",", -1))
            .map(name -> Step.valueOf(name.strip().toUpperCase(Locale.ROOT)))
            .toList());
  }

  static Walk random(long seed) {
    Step[] all = Step.values();
    return new Walk(
        seed, new Random(seed).ints(RANDOM_LENGTH, 0, all.length).mapToObj(i -> all[i]).toList());
  }

  /** Returns walks in which every step directly follows every step: a a b a c a, b b c b, c c. */
  static Stream<Walk> allPairs(long seed) {
    return Stream.of(Step.values())
        .map(
            first -> {
              List<Step> steps = new ArrayList<>(List.of(first, first));
              Stream.of(Step.values())
                  .filter(other -> other.compareTo(first) > 0)
                  .forEach(other -> steps.addAll(List.of(other, first)));
              return new Walk(seed, steps);
            });
  }

  /** Runs the steps, and checks the cluster after each. A failed walk keeps its files. */
  void run(int portBase) throws IOException {
    System.out.println("Walking " + this);
    Path root = Files.createTempDirectory("hotpair-walk-");
    try (Cluster cluster = new Cluster(root, portBase);
        Traffic traffic = new Traffic(cluster)) {
      Procedures procedures = new Procedures(cluster, traffic, new Random(seed));
      List<Step> begun = new ArrayList<>();
      try {
        procedures.createCluster();
        traffic.runUntilBatched();
        traffic.check();
        for (Step step : steps) {
          long startNs = System.nanoTime();
          begun.add(step);
          step.run(procedures);
          traffic.check();
          System.out.println(step + ": " + (System.nanoTime() - startNs) / 1_000_000 + " ms");
        }
      } catch (Exception | AssertionError e) {
        System.out.println("Failed: " + new Walk(seed, begun) + " in " + root + ": " + e);
        throw new AssertionError(
            "%s%nRepeat with %s%nThe files are in %s%n%s"
                .formatted(e, new Walk(seed, begun), root, cluster),
            e);
      }
    }
    IoUtil.delete(root.toFile(), false);
  }

  @Override
  public String toString() {
    String names = steps.stream().map(Step::name).collect(Collectors.joining(","));
    return "-Dhotpair.test.seed=" + seed + " -Dwalk=" + names.toLowerCase(Locale.ROOT);
  }
}
