package io.hotpair.engine.recovery;

import io.hotpair.engine.config.ThreadingMode;
import io.hotpair.engine.recovery.Variant.Age;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A series of steps on a new cluster. A first step {@code prune} makes it an aged cluster.
 *
 * @param seed selects what a step leaves open, such as the node to damage. Timing is not
 *     repeatable.
 * @param threads the threading mode of the nodes and observers.
 */
record Walk(long seed, ThreadingMode threads, List<Variant> steps) implements Walkable {
  private static final int RANDOM_LENGTH = 40;
  private static final int DEDICATED_ONE_IN = 3;
  static final String DEDICATED = "dedicated,";

  /** Parses steps such as {@code skip,empty_node:quiet}, which may follow {@code dedicated}. */
  static Walk parse(long seed, String text) {
    boolean isDedicated = text.strip().startsWith(DEDICATED);
    String names = text.strip().substring(isDedicated ? DEDICATED.length() : 0);
    return new Walk(
        seed,
        isDedicated ? ThreadingMode.DEDICATED : ThreadingMode.SHARED,
        Stream.of(names.split(",", -1)).map(Variant::parse).toList());
  }

  static Walk random(long seed) {
    Step[] all = Step.values();
    Random random = new Random(seed);
    return draw(
        seed, random.ints(RANDOM_LENGTH, 0, all.length).mapToObj(i -> all[i]).toList(), random);
  }

  /** Draws the cluster's age at the start, a variant of each step, and the threading mode. */
  private static Walk draw(long seed, List<Step> steps, Random random) {
    List<Variant> variants = new ArrayList<>();
    for (Age age : List.of(Age.FULL, Age.QUIET)) {
      if (random.nextBoolean()) {
        variants.add(new Variant(Step.PRUNE, List.of(age)));
      }
    }
    steps.forEach(step -> variants.add(Variant.draw(step, random)));
    return new Walk(seed, drawThreads(random), variants);
  }

  static ThreadingMode drawThreads(Random random) {
    return random.nextInt(DEDICATED_ONE_IN) == 0 ? ThreadingMode.DEDICATED : ThreadingMode.SHARED;
  }

  /** Returns walks in which every step directly follows every step: a a b a c a, b b c b, c c. */
  static Stream<Walk> allPairs(long seed) {
    Random random = new Random(seed);
    return Stream.of(Step.values())
        .map(first -> {
          List<Step> steps = new ArrayList<>(List.of(first, first));
          Stream.of(Step.values())
              .filter(other -> other.compareTo(first) > 0)
              .forEach(other -> steps.addAll(List.of(other, first)));
          return draw(seed, steps, random);
        });
  }

  @Override
  public int clusters() {
    return 1;
  }

  @Override
  public void run(int portBase) throws IOException {
    WalkRun run = new WalkRun(this);
    try (Site site = Site.open(run.root, portBase, weekends(steps.stream()), threads, seed)) {
      run.take(
          steps, site::create, site::take, begun -> new Walk(seed, threads, begun), site.cluster());
    }
    run.deleteFiles();
  }

  static int weekends(Stream<Variant> steps) {
    return (int) steps.filter(step -> step.has(Age.QUIET)).count();
  }

  @Override
  public String toString() {
    return "-Dhotpair.test.seed=" + seed + " -Dwalk=" + text();
  }

  /** Returns the form that {@link #parse} reads. */
  String text() {
    String names = steps.stream().map(Variant::toString).collect(Collectors.joining(","));
    return (threads == ThreadingMode.DEDICATED ? DEDICATED : "") + names;
  }
}
