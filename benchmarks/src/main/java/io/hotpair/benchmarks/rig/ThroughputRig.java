package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.agrona.CloseHelper;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Finds the highest rate that a system sustains with its p99 latency under a bound. If a failed
 * rate leaves a backlog or evicts a node, the next attempt uses new processes. Not thread-safe.
 *
 * <p>New processes are warmed up at a rate that they can handle before JIT compilation. On a
 * machine with few cores, an initial overload would starve the compiler threads and persist. The
 * search would then measure compilation speed.
 *
 * @param precision the ratio at which the search ends; 1.05 means within 5%
 */
public record ThroughputRig(
    LoadOptions options, long startRate, double p99BoundUs, double precision) implements Rig {
  private static final long MOST = 4_000_000;

  /** The minimum ratio of answer rate to target rate at which a system counts as keeping up. */
  private static final double LEAST_SHARE = 0.99;

  private static final long WARM_UP_RATE = 20_000;

  /** The fraction of the warm-up time that warm processes get to adapt to a new rate. */
  private static final double SHARE_WHEN_WARM = 0.25;

  private static final double MAX_SETTLING_S = 2;

  @Override
  public void run(BenchSystem system, int run, ResultCollector findings) {
    RateSearch search = new RateSearch(startRate, MOST, precision);
    Map<String, Double> bestFigures = Map.of();
    List<double[]> bestCurve = List.of();
    Trial trial = null;
    try {
      while (!search.isDone()) {
        long rate = search.next();
        if (trial == null) {
          trial = new Trial(system, options, YieldingIdleStrategy.INSTANCE);
          trial.warmUp(Math.min(rate, WARM_UP_RATE));
        }
        double settlingSeconds =
            Math.min(MAX_SETTLING_S, SHARE_WHEN_WARM * options.warmUpSeconds());
        Measurement measured =
            trial.measure(LoadPlan.ofSeconds(rate, settlingSeconds, options.seconds()).inTime());
        LoadResult load = measured.load();
        Map<String, Double> figures = measured.figures();
        figures.putAll(trial.checkOutputs());
        // A subscriber that falls behind does not slow every system down, so its latency counts
        // too.
        double p99Us = Math.max(load.latencyMicros(99), figures.getOrDefault(OutputCheck.P99, 0.0));
        boolean isHealthy = trial.isAllAnswered() && trial.system().isFullyRedundant();
        boolean isSustained =
            isHealthy && load.answersPerSecond() >= LEAST_SHARE * rate && p99Us <= p99BoundUs;
        findings.note(
            String.format(
                Locale.ROOT,
                "%s run %d: %,d/s asked, %,.0f/s answered, p99 %,.0f µs: %s",
                system.name(),
                run,
                rate,
                load.answersPerSecond(),
                p99Us,
                isSustained ? "sustained" : "not sustained"));
        search.onResult(isSustained);
        if (isSustained) {
          bestFigures = figures;
          bestCurve = measured.curve();
        } else if (!isHealthy) {
          trial.close();
          trial = null;
        }
      }
    } finally {
      CloseHelper.close(trial);
    }
    findings.add(result(system, run, search.best(), bestFigures, bestCurve));
  }

  private RunResult result(
      BenchSystem system, int run, long rate, Map<String, Double> best, List<double[]> curve) {
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("highest sustained/s", (double) rate);
    figures.putAll(best);
    return new RunResult(
        system.name(),
        String.format(
            Locale.ROOT,
            "%s, %d client(s), p99 under %,.0f µs",
            options.size() == 0 ? "orders" : options.size() + " B",
            options.clients(),
            p99BoundUs),
        run,
        figures,
        curve,
        List.of());
  }
}
