package io.hotpair.engine.lab.simulator;

import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.Reached;
import io.hotpair.engine.lab.simulator.base.Situation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The results of a range of seeds. Thread-safe. */
public final class SimulationReport {
  private final List<SimRunResult> failures = new ArrayList<>();
  private final Map<String, Long> counts = new TreeMap<>();
  private final Reached reached = new Reached();
  private long seeds;
  private long runs;
  private long simulatedNs;
  private long answered;

  private long digest;
  private long tookNs;

  synchronized void add(SimRunResult result) {
    seeds++;
    simulatedNs += result.totals().simulatedNs();
    answered += result.totals().answered();
    result.totals().counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
    reached.addAll(result.totals().reached());
    digest += Mix.of(result.seed(), result.traceDigest());
    if (result.isFailed()) {
      failures.add(result);
    }
  }

  /** Counts one execution of a seed, with its share of the elapsed time. */
  synchronized void onRun(long ns) {
    runs++;
    tookNs += ns;
  }

  /** Returns the runs that violated an invariant, in ascending order of seeds. */
  public synchronized List<SimRunResult> failures() {
    List<SimRunResult> sorted = new ArrayList<>(failures);
    sorted.sort(Comparator.comparingLong(SimRunResult::seed));
    return sorted;
  }

  /** Returns a digest of the traces of all runs. It does not depend on the order of the runs. */
  public synchronized long digest() {
    return digest;
  }

  /**
   * Returns how often an event occurred in all runs together, or 0 if it never occurred.
   *
   * @param what the event's name in the summary, such as "takeovers".
   */
  public synchronized long count(String what) {
    return counts.getOrDefault(what, 0L);
  }

  /** Returns how often a rare situation occurred in all runs together. */
  public synchronized long count(Situation situation) {
    return reached.times(situation);
  }

  /** Adds the rare situations of these runs to a total. */
  public synchronized void addReachedTo(Reached total) {
    total.addAll(reached);
  }

  /** Returns a one-line summary of the results. */
  public synchronized String summary() {
    StringBuilder events = new StringBuilder();
    counts.forEach((what, count) -> events.append(", ").append(count).append(' ').append(what));
    return String.format(
        Locale.ROOT,
        "%d runs, %d failed; %.0f simulated seconds, %d operations%s; %.1f runs/s; digest %016x",
        seeds,
        failures.size(),
        simulatedNs / 1e9,
        answered,
        events,
        runs / (tookNs / 1e9),
        digest);
  }
}
