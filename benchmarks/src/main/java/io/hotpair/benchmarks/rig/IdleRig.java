package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Measures the CPU time of a warm cluster that has a connected client but no load.
 *
 * @param rate the rate of the warm-up
 */
public record IdleRig(LoadOptions options, long rate) implements Rig {
  /** The share of the warm-up time that the cluster may use to finish its work after the load. */
  private static final double SETTLING_SHARE = 0.5;

  @Override
  public void run(BenchSystem system, int run, ResultCollector findings) {
    try (Trial trial = new Trial(system, options, YieldingIdleStrategy.INSTANCE)) {
      trial.warmUp(rate);
      // Idling takes other branches than the load did, which causes further compilation.
      trial.idleUntilQuiet(SETTLING_SHARE * options.warmUpSeconds());
      JitActivity jit = JitActivity.of(trial);
      ResourceUse before = trial.resources();
      long fromNs = System.nanoTime();
      trial.idle(options.seconds());
      Map<String, Double> figures = trial.resources().idleSince(before, System.nanoTime() - fromNs);
      figures.put("nodes JIT ms", (double) jit.sampleMs());
      figures.put(RunResult.COMPILERS, jit.percentOfCore());
      findings.add(new RunResult(system.name(), "idle", run, figures, List.of(), List.of()));
    }
  }
}
