package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.engine.harness.load.LoadPlan;
import io.hotpair.engine.harness.load.LoadResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.agrona.CloseHelper;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * The highest rate that a system sustains for a time with its p99 under a bound. A rate that was
 * not sustained leaves a backlog behind, so the next one gets new processes. These are warmed up at
 * a rate that they bear while nothing is compiled: where cores are few, an overload from the start
 * leaves the compilers so little that it lasts, and the search would find how fast they are. A
 * precision of 1.05 ends the search at 5 %. One thread.
 */
public record ThroughputRig(
    LoadOptions options, long startRate, double p99BoundUs, double precision) implements Rig {
  private static final long MOST = 4_000_000;

  /** Of the answers that were asked for: a system that gives fewer does not keep up. */
  private static final double LEAST_SHARE = 0.99;

  private static final long WARM_UP_RATE = 20_000;

  /** Share of the warm-up that processes need to get used to another rate. */
  private static final double SHARE_WHEN_WARM = 0.25;

  @Override
  public void run(BenchSystem system, int run, Findings findings) {
    RateSearch search = new RateSearch(startRate, MOST, precision);
    Measurement best = null;
    Trial trial = null;
    try {
      while (!search.isDone()) {
        long rate = search.next();
        if (trial == null) {
          trial = new Trial(system, options, YieldingIdleStrategy.INSTANCE);
          warmUp(trial, Math.min(rate, WARM_UP_RATE));
        }
        double settlingSeconds = SHARE_WHEN_WARM * options.warmUpSeconds();
        Measurement measured =
            trial.measure(LoadPlan.ofSeconds(rate, settlingSeconds, options.seconds()));
        LoadResult load = measured.load();
        double p99Us = load.latencyMicros(99);
        boolean isSustained =
            load.lost() == 0
                && load.answersPerSecond() >= LEAST_SHARE * rate
                && p99Us <= p99BoundUs;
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
          best = measured;
        } else {
          trial.close();
          trial = null;
        }
      }
    } finally {
      CloseHelper.close(trial);
    }
    findings.add(result(system, run, search.best(), best));
  }

  private void warmUp(Trial trial, long rate) {
    if (options.warmUpSeconds() > 0) {
      trial.load(LoadPlan.ofSeconds(rate, 0, options.warmUpSeconds()));
    }
  }

  private RunResult result(BenchSystem system, int run, long rate, Measurement best) {
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("highest sustained/s", (double) rate);
    if (best != null) {
      figures.putAll(best.figures());
    }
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
        best == null ? List.of() : best.curve(),
        List.of());
  }
}
