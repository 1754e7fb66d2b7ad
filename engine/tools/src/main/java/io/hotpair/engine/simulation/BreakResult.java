package io.hotpair.engine.simulation;

import java.util.Locale;

/**
 * Whether, and how soon, a deliberate break was caught.
 *
 * @param what was broken.
 * @param nodes how many nodes the worlds had.
 * @param seeds how many worlds it took; the limit if it was not caught.
 * @param caught the world that caught it; null if none did.
 */
public record BreakResult(Break what, int nodes, long seeds, WorldResult caught) {
  /**
   * Looks for the first world that fails with a break, and only with it.
   *
   * @param what is broken.
   * @param nodes 2 or 3.
   * @param from the first seed.
   * @param limit how many seeds at most.
   * @return the result.
   */
  public static BreakResult search(Break what, int nodes, long from, long limit) {
    for (long seed = from; seed < from + limit; seed++) {
      WorldResult result = run(seed, nodes, what, what.newSabotage());
      if (result.isFailed() && !run(seed, nodes, what, Sabotage.NONE).isFailed()) {
        return new BreakResult(what, nodes, seed - from + 1, result);
      }
    }
    return new BreakResult(what, nodes, limit, null);
  }

  private static WorldResult run(long seed, int nodes, Break what, Sabotage sabotage) {
    SimulationOptions options =
        new SimulationOptions(
            seed, 1, nodes, what.faults(), 1, false, Guest.NONE, what.watchdogs(), what.kind());
    return Simulator.run(seed, options, Extent.ALL, sabotage, 0);
  }

  /**
   * Whether it was caught.
   *
   * @return true if so.
   */
  public boolean isCaught() {
    return caught != null;
  }

  @Override
  public String toString() {
    String name = what.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    String by = isCaught() ? caught.violation().invariant() : "NOT CAUGHT";
    return String.format(
        Locale.ROOT, "%-50s %-12s %d nodes  %6d  %s", name, what.rule(), nodes, seeds, by);
  }
}
