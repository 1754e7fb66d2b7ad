package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.process.CommandException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Measures latency at each of the given rates, using the same processes for all rates. Not
 * thread-safe.
 *
 * @param measuresCost whether to also measure CPU, memory, network and disk usage
 */
public record LatencyRig(LoadOptions options, List<Long> rates, boolean measuresCost)
    implements SteadyRig {
  /**
   * The rate that means "as fast as the system accepts operations". No client thread reaches this
   * rate.
   */
  public static final long HIGHEST = 10_000_000;

  /**
   * The limit for both warm-up and measurement at the highest rate. Each phase can write a gigabyte
   * to disk.
   */
  private static final double MOST_SECONDS_AT_HIGHEST = 5;

  /** The longest warm-up of the client for each system, before a comparison of cold nodes. */
  private static final double MAX_CLIENT_WARM_UP_S = 5;

  @Override
  public void prepare(List<BenchSystem> systems, ResultCollector findings) {
    if (options.warmUpSeconds() == 0 && systems.size() > 1) {
      double seconds = Math.min(options.seconds(), MAX_CLIENT_WARM_UP_S);
      ClientWarmUp.run(systems, options, seconds, findings);
    }
  }

  @Override
  public int loads() {
    return rates.size();
  }

  @Override
  public Contender start(BenchSystem system) {
    return new AtRates(system.name(), new Trial(system, options, YieldingIdleStrategy.INSTANCE));
  }

  private final class AtRates implements Contender {
    private final String name;
    private final Trial trial;
    private double warmUpSeconds;

    AtRates(String name, Trial trial) {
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
      warmUpSeconds = rates.get(load) == HIGHEST ? 0 : trial.warmUp(rates.get(load));
    }

    @Override
    public RunResult measure(int load, int run, double leadSeconds, double seconds) {
      long rate = rates.get(load);
      boolean isCold = options.warmUpSeconds() == 0 && trial.answered() == 0;
      ResourceUse before = measuresCost ? trial.resources() : null;
      long heapBytes = trial.system().allocatedBytes().orElse(0);
      // The readers of a report on other hosts see only the percentiles.
      boolean isStrict = !options.hosts().isLocal();
      long disruptions =
          isStrict ? trial.system().awaitRedundancy(trial::poll) : trial.system().disruptions();
      SnapshotActivity snapshots = new SnapshotActivity(trial.system(), trial::poll);
      Measurement measured = trial.measure(plan(rate, leadSeconds, seconds));
      long count = Math.max(1, measured.load().offered());
      Map<String, Double> figures = measured.figures();
      figures.putAll(snapshots.figures());
      if (isStrict) {
        trial.system().requireUndisrupted(disruptions);
        requireAnswers(measured.load(), rate);
      } else if (trial.system().disruptions() > disruptions) {
        figures.put(RunResult.DROPPED_OUT, (double) (trial.system().disruptions() - disruptions));
      }
      if (rate == HIGHEST) {
        // At saturation, latencies only reflect the backlog.
        figures.keySet().removeIf(figure -> figure.endsWith("µs"));
        OptionalLong now = trial.system().allocatedBytes();
        now.ifPresent(bytes -> figures.put("heap bytes/op", (bytes - heapBytes) / (double) count));
      }
      if (before != null) {
        figures.putAll(trial.resources().costSince(before, count));
      }
      figures.putAll(trial.checkOutputs());
      if (isCold) {
        trial.launchToFirstAnswerMs().ifPresent(ms -> figures.put("launch to first answer ms", ms));
      } else if (warmUpSeconds > 0) {
        figures.put("warm-up s", warmUpSeconds);
        warmUpSeconds = 0; // further slices have no warm-up of their own
      }
      String label = rate == HIGHEST ? "highest" : String.format(Locale.ROOT, "%,d/s", rate);
      options.histograms().add(name, label, measured.load().latencies(), seconds);
      return new RunResult(name, label, run, figures, measured.curve(), measured.series());
    }

    @Override
    public void close() {
      trial.close();
    }
  }

  private static void requireAnswers(LoadResult load, long rate) {
    if (load.lost() > 0 || load.answersPerSecond() < 1) {
      throw new CommandException(
          "it did not answer the operations at "
              + rate
              + "/s in time, so the run is invalid. Lower --rate");
    }
  }

  private LoadPlan plan(long rate, double leadSeconds, double seconds) {
    if (rate != HIGHEST) {
      return LoadPlan.ofSeconds(rate, leadSeconds, Math.max(seconds, 1.0 / rate));
    }
    return LoadPlan.ofSeconds(
            HIGHEST,
            Math.min(options.warmUpSeconds(), MOST_SECONDS_AT_HIGHEST),
            Math.min(seconds, MOST_SECONDS_AT_HIGHEST))
        .inTime();
  }
}
