package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.GatewaySystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Measures the users of one gateway: their latency, what they take of a node's shared memory, and
 * their pause when the primary is killed.
 */
public record TradersRig(LoadOptions options, long rate) implements Rig {
  private static final long BEFORE_KILL_MS = 500;
  private static final double KILL_LOAD_S = 2;
  private static final int ROOMY_PROCESSORS = 8;
  private static final long CLIENT_SLEEP_NS = 20_000;

  /** The caches are filled in bursts of 4,000 operations, each of which waits for its answers. */
  private static final long FILL_RATE = 1_000_000;

  private static final double FILL_STEP_S = 0.004;
  private static final double NS_PER_US = 1e3;
  private static final double MIB = 1 << 20;

  public TradersRig {
    if (options.clients() != 1) {
      throw new IllegalArgumentException("this benchmark takes --users instead of --clients");
    }
  }

  @Override
  public void run(BenchSystem system, int run, ResultCollector findings) {
    try (Trial trial = new Trial(system, options, clientIdle())) {
      CacheFill fill = CacheFill.of(trial.system(), ((GatewaySystem) system).users());
      LoadPlan burst = LoadPlan.ofSeconds(FILL_RATE, 0, FILL_STEP_S);
      fill.run(trial::offered, () -> trial.load(burst), options.warmUpSeconds());
      awaitSnapshots(trial);
      double warmUpSeconds = trial.warmUp(rate);
      trial.idleUntil("a fully redundant cluster", trial.system()::isFullyRedundant);
      long sent = trial.offered();
      Measurement measured = trial.measure(options.measured(rate));
      Map<String, Double> figures = measured.figures();
      figures.put("warm-up s", warmUpSeconds);
      figures.putAll(fill.figures(sent));
      figures.put("node's shared memory MiB", trial.sharedMemoryOf(trial.system().leader()) / MIB);
      figures.put(
          "false suspicions",
          (double) trial.system().falseSuspicions(trial.launchNs(), -1).orElseThrow());
      killPrimary(trial, figures);
      String label = String.format(Locale.ROOT, "%,d/s", rate);
      findings.add(
          new RunResult(system.name(), label, run, figures, measured.curve(), measured.series()));
    }
  }

  /** Filling the caches leaves a backlog for the snapshots, which the measured rate would not. */
  private void awaitSnapshots(Trial trial) {
    boolean isBusy = true;
    for (int seconds = 0; isBusy && seconds < options.warmUpSeconds(); seconds++) {
      SnapshotActivity snapshots = new SnapshotActivity(trial.system(), trial::poll);
      trial.idle(1);
      isBusy = snapshots.hasRun();
    }
  }

  /** On shared cores, a client that yields would keep the gateway and the nodes waiting. */
  private static IdleStrategy clientIdle() {
    return Runtime.getRuntime().availableProcessors() >= ROOMY_PROCESSORS
        ? YieldingIdleStrategy.INSTANCE
        : new SleepingIdleStrategy(CLIENT_SLEEP_NS);
  }

  private void killPrimary(Trial trial, Map<String, Double> figures) {
    RunningSystem running = trial.system();
    trial.idleUntil("a fully redundant cluster", running::isFullyRedundant);
    ChildProcess primary = running.node(running.leader());
    Future<Long> killedNs =
        Tasks.start(
            "bench-kill",
            () -> {
              Tasks.pause(BEFORE_KILL_MS);
              long nowNs = System.nanoTime();
              primary.kill();
              return nowNs;
            });
    LoadResult load = trial.load(LoadPlan.ofSeconds(rate, 0, KILL_LOAD_S));
    figures.put(
        "gap µs", trial.gaps().longestNs(Tasks.result(killedNs), System.nanoTime()) / NS_PER_US);
    figures.put("longest wait around the kill µs", load.latencyMicros(100));
    figures.merge("unanswered", (double) load.lost(), Double::sum);
  }
}
