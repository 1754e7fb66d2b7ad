package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Measures latency in slices of a fraction of a second. Unlike {@link LatencyRig}, it starts no
 * sampling threads, which would disturb so short a slice.
 */
public record ShortSliceRig(LoadOptions options, List<Long> rates) implements SteadyRig {
  private static final String ALL_THREADS = "";
  private static final double OPERATIONS = 100_000.0;

  @Override
  public int loads() {
    return rates.size();
  }

  @Override
  public Contender start(BenchSystem system) {
    return new InSlices(system.name(), new Trial(system, options, YieldingIdleStrategy.INSTANCE));
  }

  private final class InSlices implements Contender {
    private final String name;
    private final Trial trial;
    private long disruptions;

    InSlices(String name, Trial trial) {
      this.name = name;
      this.trial = trial;
    }

    @Override
    public RunningSystem system() {
      return trial.system();
    }

    @Override
    public void poll() {
      trial.poll();
    }

    @Override
    public void warmUp(int load) {
      trial.warmUp(rates.get(load));
    }

    @Override
    public long sent() {
      return trial.offered();
    }

    @Override
    public void sendUpTo(int load, long count) {
      long rate = rates.get(load);
      if (count > sent()) {
        trial.load(LoadPlan.ofSeconds(rate, 0, (double) (count - sent()) / rate));
      }
      trial.checkOutputs(); // the first slice would otherwise replay the whole warm-up
      disruptions = system().disruptions();
    }

    @Override
    public RunResult measure(int load, int run, double leadSeconds, double seconds) {
      long rate = rates.get(load);
      JitActivity jit = JitActivity.ofClientAnd(trial);
      LongSupplier cpuMs = system().cpuMs(ALL_THREADS, trial::poll);
      long beforeMs = cpuMs.getAsLong();
      LoadResult result =
          trial.load(LoadPlan.ofSeconds(rate, leadSeconds, Math.max(seconds, 1.0 / rate)));
      long usedMs = cpuMs.getAsLong() - beforeMs;

      Map<String, Double> figures = new LinkedHashMap<>();
      if (result.latencies().getTotalCount() > 0) {
        figures.put("p50 µs", result.latencyMicros(50));
        figures.put("p90 µs", result.latencyMicros(90));
        figures.put("p99 µs", result.latencyMicros(99));
      }
      figures.put("nodes CPU ms/100k", usedMs * OPERATIONS / Math.max(1, result.offered()));
      figures.put(RunResult.COMPILERS, jit.percentOfCore());
      figures.put("answered", (double) result.answered());
      figures.put("unanswered", (double) result.lost());
      Double outputs = trial.checkOutputs().get(OutputCheck.P50);
      if (outputs != null) {
        figures.put(OutputCheck.P50, outputs);
      }
      long before = disruptions;
      disruptions = system().disruptions();
      if (disruptions > before) {
        figures.put(RunResult.DROPPED_OUT, (double) (disruptions - before));
      }
      String label = String.format(Locale.ROOT, "%,d/s", rate);
      return new RunResult(name, label, run, figures, List.of(), List.of());
    }

    @Override
    public void close() {
      trial.close();
    }
  }
}
