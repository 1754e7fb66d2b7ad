package io.hotpair.engine.recovery;

import io.hotpair.engine.config.ThreadingMode;
import io.hotpair.engine.recovery.SystemStep.InCluster;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A series of steps on a new system of two linked clusters. See {@link Walk} for the fields.
 *
 * <p>Each cluster has its own hosts, client, subscriber and checks. Traffic on either side also
 * crosses the link, so lost history includes the link's operations. A restore uses {@code hotpair
 * restore --component}. After each step, these must hold on every node of the target:
 *
 * <ol>
 *   <li>The service has received each of the source's outputs once and in order, except for a skip
 *       and for what a confirmed plan has announced.
 *   <li>The link stops if and only if the source has lost outputs that the target has applied, or
 *       has deleted outputs that the target has lost. But if the target has lost all of the link's
 *       operations, the link counts as new, and starts at the first retained output.
 *   <li>A stop lasts through a restart and a failover of the target. Every second stop is tested in
 *       this way, beginning with the first. The others show that the link follows a restored source
 *       without a restart.
 *   <li>{@code hotpair resume} ends the stop. Its plan has the model's numbers, and the plan's id
 *       works only once.
 * </ol>
 */
record SystemWalk(long seed, ThreadingMode threads, List<SystemStep> steps) implements Walkable {
  static final String PREFIX = "system,";
  private static final int RANDOM_LENGTH = 20;

  /** Parses a walk such as {@code system,dedicated,source.skip,target.restore}. */
  static SystemWalk parse(long seed, String text) {
    String rest = text.strip().substring(PREFIX.length()).strip();
    boolean isDedicated = rest.startsWith(Walk.DEDICATED);
    String names = rest.substring(isDedicated ? Walk.DEDICATED.length() : 0);
    return new SystemWalk(
        seed,
        isDedicated ? ThreadingMode.DEDICATED : ThreadingMode.SHARED,
        Stream.of(names.split(",", -1)).map(SystemStep::parse).toList());
  }

  static SystemWalk random(long seed) {
    Random random = new Random(seed);
    List<SystemStep> steps =
        Stream.generate(() -> SystemStep.draw(random)).limit(RANDOM_LENGTH).toList();
    return new SystemWalk(seed, Walk.drawThreads(random), steps);
  }

  @Override
  public int clusters() {
    return 2;
  }

  @Override
  public void run(int portBase) throws IOException {
    WalkRun run = new WalkRun(this);
    int weekends =
        Walk.weekends(
            steps.stream()
                .filter(InCluster.class::isInstance)
                .map(step -> ((InCluster) step).variant()));
    try (LinkedSites sites = new LinkedSites(run.root, portBase, weekends, threads, seed)) {
      run.take(
          steps,
          sites::create,
          new SystemProcedures(sites)::take,
          begun -> new SystemWalk(seed, threads, begun),
          sites);
    }
    run.deleteFiles();
  }

  @Override
  public String toString() {
    return "-Dhotpair.test.seed=" + seed + " -Dwalk=" + text();
  }

  /** Returns the form that {@link #parse} reads. */
  String text() {
    String names = steps.stream().map(SystemStep::toString).collect(Collectors.joining(","));
    return PREFIX + (threads == ThreadingMode.DEDICATED ? Walk.DEDICATED : "") + names;
  }
}
