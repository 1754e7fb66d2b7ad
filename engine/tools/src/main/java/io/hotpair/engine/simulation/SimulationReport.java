package io.hotpair.engine.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What became of a range of seeds. Thread-safe. */
public final class SimulationReport {
  private final List<WorldResult> failures = new ArrayList<>();
  private final Map<String, Long> counts = new TreeMap<>();
  private long worlds;
  private long runs;
  private long simulatedNs;
  private long answered;

  private long digest;
  private long tookNs;

  synchronized void add(WorldResult result, int timesRun) {
    worlds++;
    runs += timesRun;
    simulatedNs += result.simulatedNs();
    answered += result.answered();
    result.counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
    digest += Mix.of(result.seed(), result.traceDigest());
    if (result.isFailed()) {
      failures.add(result);
    }
  }

  synchronized void took(long ns) {
    tookNs = ns;
  }

  /**
   * Worlds in which a promise was broken.
   *
   * @return them, in ascending order of seeds.
   */
  public synchronized List<WorldResult> failures() {
    List<WorldResult> sorted = new ArrayList<>(failures);
    sorted.sort(Comparator.comparingLong(WorldResult::seed));
    return sorted;
  }

  /**
   * A digest over all worlds' traces, in whatever order they ran.
   *
   * @return digest.
   */
  public synchronized long digest() {
    return digest;
  }

  /**
   * How often an event occurred in all runs together.
   *
   * @param what its name in the summary, such as "takeovers".
   * @return 0 if it never did.
   */
  public synchronized long count(String what) {
    return counts.getOrDefault(what, 0L);
  }

  /**
   * The results in one line.
   *
   * @return text.
   */
  public synchronized String summary() {
    StringBuilder events = new StringBuilder();
    counts.forEach((what, count) -> events.append(", ").append(count).append(' ').append(what));
    return String.format(
        Locale.ROOT,
        "%d runs, %d failed; %.0f simulated seconds, %d operations%s; %.1f runs/s; digest %016x",
        worlds,
        failures.size(),
        simulatedNs / 1e9,
        answered,
        events,
        runs / (tookNs / 1e9),
        digest);
  }
}
