package io.hotpair.engine.simulation;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whether, and how soon, the simulator detected an injected bug.
 *
 * @param what the bug.
 * @param seeds how many runs it took, or the limit if none detected the bug.
 * @param caught the run that detected the bug, or null.
 * @param others how often each other invariant failed on the way.
 */
public record BreakResult(Break what, long seeds, WorldResult caught, Map<String, Integer> others) {
  /** The heading of a table of results. */
  public static final String HEADING = row("injected bug", "rule", "seeds", "detected by");

  /**
   * Finds the first run in which the expected invariant fails with the bug, and nothing fails
   * without it.
   *
   * @param what the bug.
   * @param from the first seed.
   * @param limit the most seeds to try.
   * @return the result.
   */
  public static BreakResult search(Break what, long from, long limit) {
    Focus focus = Focuses.of(what);
    Map<String, Integer> others = new TreeMap<>();
    for (long seed = from; seed < from + limit; seed++) {
      WorldResult result = Simulator.run(seed, focus, what.newSabotage());
      String invariant = result.isFailed() ? result.violation().invariant() : "";
      if (focus.expects(invariant) && !Simulator.run(seed, focus, Sabotage.NONE).isFailed()) {
        return new BreakResult(what, seed - from + 1, result, others);
      }
      if (result.isFailed()) {
        others.merge(invariant, 1, Integer::sum);
      }
    }
    return new BreakResult(what, limit, null, others);
  }

  /**
   * Whether the bug was detected.
   *
   * @return true if so.
   */
  public boolean isCaught() {
    return caught != null;
  }

  @Override
  public String toString() {
    String name = what.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    String by =
        isCaught() ? caught.violation().invariant() : "NOT DETECTED; other failures: " + others;
    return row(name, what.rule(), Long.toString(seeds), by);
  }

  private static String row(String name, String rule, String seeds, String invariant) {
    return String.format(Locale.ROOT, "%-50s %-18s %5s  %s", name, rule, seeds, invariant);
  }
}
