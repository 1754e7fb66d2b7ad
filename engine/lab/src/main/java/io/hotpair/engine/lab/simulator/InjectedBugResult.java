package io.hotpair.engine.lab.simulator;

import io.hotpair.engine.lab.simulator.bugs.Focus;
import io.hotpair.engine.lab.simulator.bugs.Focuses;
import io.hotpair.engine.lab.simulator.bugs.Injectors;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of searching for a simulation run that detects an injected bug.
 *
 * @param what the injected bug.
 * @param seeds the number of seeds tried.
 * @param caught the run that detected the bug, or null if no run did.
 * @param others the number of failures of each other invariant during the search.
 */
public record InjectedBugResult(
    InjectedBug what, long seeds, SimRunResult caught, Map<String, Integer> others) {
  /** The heading of a table of results. */
  public static final String HEADING = row("injected bug", "rule", "seeds", "detected by");

  /**
   * Searches for the first seed that detects the bug. Such a seed violates the expected invariant
   * when the bug is injected, and passes otherwise.
   *
   * @param from the first seed to try.
   * @param limit the maximum number of seeds to try.
   */
  public static InjectedBugResult search(InjectedBug what, long from, long limit) {
    Focus focus = Focuses.of(what);
    Map<String, Integer> others = new TreeMap<>();
    for (long seed = from; seed < from + limit; seed++) {
      SimRunResult result = Simulator.run(seed, focus, Injectors.of(what));
      String invariant = result.isFailed() ? result.violation().invariant() : "";
      if (focus.expects(invariant) && !Simulator.run(seed, focus, BugInjector.NONE).isFailed()) {
        return new InjectedBugResult(what, seed - from + 1, result, others);
      }
      if (result.isFailed()) {
        others.merge(invariant, 1, Integer::sum);
      }
    }
    return new InjectedBugResult(what, limit, null, others);
  }

  /** Returns whether the bug was detected. */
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
