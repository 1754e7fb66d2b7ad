package io.hotpair.engine.recovery;

import io.hotpair.engine.config.ThreadingMode;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A series of switches between two sites, each with a fault. See {@link Walk} for the fields. */
record SiteWalk(long seed, ThreadingMode threads, List<SiteWalk.Switch> steps) implements Walkable {
  static final String PREFIX = "sites,";
  private static final int RANDOM_LENGTH = 12;

  /** The step of a switch that the fault follows. */
  enum After {
    NOTHING,
    BEGUN,
    ADMITTED,
    MOVED,
    ACTIVATED
  }

  enum Fault {
    NONE,
    REVERSE,
    KILL_PRIMARY,
    KILL_TARGET_NODE,
    KILL_WATCHDOG,
    KILL_ALL,
    /** The site is killed, the other is promoted if necessary, and the first returns. */
    LOSE_ORIGIN,
    LOSE_TARGET,
    /** The active site loses the records that it has not fsynced. The other site still has them. */
    POWER_FAILURE
  }

  record Switch(After after, Fault fault) {
    static Switch parse(String text) {
      String[] words = text.strip().toUpperCase(Locale.ROOT).split(":", -1);
      return new Switch(After.valueOf(words[0]), Fault.valueOf(words[1]));
    }

    @Override
    public String toString() {
      return (after + ":" + fault).toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Parses a walk such as {@code sites,begun:reverse}. {@code sites,all} has every fault at every
   * step.
   */
  static SiteWalk parse(long seed, String text) {
    String rest = text.strip().substring(PREFIX.length()).strip();
    boolean isDedicated = rest.startsWith(Walk.DEDICATED);
    String names = rest.substring(isDedicated ? Walk.DEDICATED.length() : 0);
    return new SiteWalk(
        seed,
        isDedicated ? ThreadingMode.DEDICATED : ThreadingMode.SHARED,
        names.equals("all") ? all() : Stream.of(names.split(",", -1)).map(Switch::parse).toList());
  }

  private static List<Switch> all() {
    return Stream.of(After.values())
        .flatMap(after -> Stream.of(Fault.values()).map(fault -> new Switch(after, fault)))
        .toList();
  }

  static SiteWalk random(long seed) {
    Random random = new Random(seed);
    List<Switch> steps = random.ints(RANDOM_LENGTH, 0, all().size()).mapToObj(all()::get).toList();
    return new SiteWalk(seed, Walk.drawThreads(random), steps);
  }

  @Override
  public int clusters() {
    return 1;
  }

  @Override
  public void run(int portBase) throws IOException {
    WalkRun run = new WalkRun(this);
    try (Site site = Site.open(run.root, portBase, 0, threads, seed)) {
      SiteProcedures procedures = new SiteProcedures(site.cluster(), site.traffic());
      run.take(
          steps,
          procedures::create,
          procedures::take,
          begun -> new SiteWalk(seed, threads, begun),
          site.cluster());
    }
    run.deleteFiles();
  }

  @Override
  public String toString() {
    String names = steps.stream().map(Switch::toString).collect(Collectors.joining(","));
    return "-Dhotpair.test.seed="
        + seed
        + " -Dwalk="
        + PREFIX
        + (threads == ThreadingMode.DEDICATED ? Walk.DEDICATED : "")
        + names;
  }
}
