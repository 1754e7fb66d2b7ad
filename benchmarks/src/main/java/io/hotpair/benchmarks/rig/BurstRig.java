package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.process.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Compares the first second of a burst, and the first second after a failover, with the steady
 * state. The burst is the first load that the cluster receives, after it has warmed itself up and
 * has been idle. The steady state is measured on the same processes, before the failover.
 *
 * <p>The second after a failover starts with the new primary's first answer. Operations that were
 * due during the gap are not part of it, but any delay that they cause to later operations is.
 */
public record BurstRig(LoadOptions options, long rate, double idleSeconds) implements Rig {
  /** The rate is limited, because every latency is kept in memory. */
  private static final long MAX_RATE = 500_000;

  private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long SECOND_MS = 1_000;
  private static final double BURST_SECONDS = 2;
  private static final int ALONE_SECONDS = 3;
  private static final double MAX_CLIENT_WARM_UP_S = 15;

  /** The load lasts at most this long, which covers Aeron Cluster's default timeout of 10 s. */
  private static final double MAX_FAILOVER_S = 40;

  private static final long FLOWING_NS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final double NS_PER_US = 1_000.0;
  private static final int NO_NODE = -1;

  /** The times of a kill, and of the new primary's first answer. */
  private record Gap(int victim, long killedNs, long resumedNs, long earlierFailovers) {}

  /** Validates the rate and the idle time. */
  public BurstRig {
    if (rate < 1 || rate > MAX_RATE || !(idleSeconds >= 0)) {
      throw new IllegalArgumentException("--rate must be 1 to 500,000, and --idle 0 or more");
    }
  }

  @Override
  public void prepare(List<BenchSystem> systems, ResultCollector findings) {
    double seconds = Math.min(options.warmUpSeconds(), MAX_CLIENT_WARM_UP_S);
    if (seconds > 0) {
      ClientWarmUp.run(systems, options, seconds, findings);
    }
  }

  @Override
  public void run(BenchSystem system, int run, ResultCollector findings) {
    findings.attempt(system.name() + " run " + run, () -> measure(system, run, findings));
  }

  private void measure(BenchSystem system, int run, ResultCollector findings) {
    try (Trial trial = new Trial(system, options, YieldingIdleStrategy.INSTANCE)) {
      trial.idle(idleSeconds);
      LoadPlan plan = LoadPlan.ofSeconds(rate, 0, BURST_SECONDS);
      LatencyLog log = new LatencyLog(plan);
      JitActivity nodesJit = JitActivity.of(trial);
      JitActivity clientJit = JitActivity.ofClient();
      LoadResult burst = trial.load(plan, log);
      List<double[]> series = trial.series().rows();
      Map<String, Double> trouble = trouble(trial, burst, NO_NODE);
      trouble.put("nodes JIT ms", (double) nodesJit.sampleMs());
      trouble.put("client JIT ms", (double) clientJit.sampleMs());

      trial.warmUp(rate);
      JitActivity steadyJit = JitActivity.ofClientAnd(trial);
      Histogram steady = trial.load(options.measured(rate)).latencies();
      trouble.put(RunResult.COMPILERS, steadyJit.percentOfCore());
      Map<String, Double> figures = compare(log.between(0, SECOND_NS), steady);
      figures.putAll(trouble);
      trial.checkOutputs();
      findings.add(new RunResult(system.name(), label("burst"), run, figures, List.of(), series));

      figures = failOver(trial, steady);
      String label = label("after a failover");
      findings.add(
          new RunResult(system.name(), label, run, figures, List.of(), trial.series().rows()));
    }
  }

  private Map<String, Double> failOver(Trial trial, Histogram steady) {
    trial.idleUntil("the return of all nodes", trial.system()::isFullyRedundant);
    LoadPlan plan = LoadPlan.ofSeconds(rate, 0, MAX_FAILOVER_S);
    LatencyLog log = new LatencyLog(plan);
    long beforeNs = System.nanoTime();
    Future<LoadResult> load = Tasks.start("bench-load", () -> trial.load(plan, log));
    Gap gap;
    LoadResult result;
    try {
      Tasks.await("the start of the load", load, () -> trial.gaps().lastAnswerNs() > beforeNs);
      gap = killPrimary(trial, load);
    } finally {
      trial.loop().finish();
      result = Tasks.result(load);
    }
    long killedNs = gap.killedNs() - trial.loop().startNs();
    long resumedNs = gap.resumedNs() - trial.loop().startNs();
    Map<String, Double> figures = compare(log.between(resumedNs, resumedNs + SECOND_NS), steady);
    // A lone primary waits for no standby, so its own steady state is the stricter reference.
    Histogram alone = log.between(resumedNs + SECOND_NS, resumedNs + ALONE_SECONDS * SECOND_NS);
    figures.put("later p50 µs", Latencies.micros(alone, 50));
    figures.put("later p99 µs", Latencies.micros(alone, 99));
    figures.put("gap µs", (resumedNs - killedNs) / NS_PER_US);
    figures.put(
        "with the gap p99 µs", Latencies.micros(log.between(killedNs, resumedNs + SECOND_NS), 99));
    figures.put("earlier failovers", (double) gap.earlierFailovers());
    figures.putAll(trouble(trial, result, gap.victim()));
    trial.checkOutputsAfterFailover();
    return figures;
  }

  /** Kills the primary, and returns once its successor has answered for long enough. */
  private static Gap killPrimary(Trial trial, Future<LoadResult> load) {
    RunningSystem running = trial.system();
    Tasks.pause(SECOND_MS);
    int victim = running.leader();
    long earlierFailovers = running.leaders().size() - 1L;
    long killedNs = System.nanoTime();
    running.node(victim).kill();
    // Reading the event logs right away would take a core from the measured seconds.
    Tasks.pause(ALONE_SECONDS * SECOND_MS);
    Tasks.await(
        "answers after the kill",
        load,
        () ->
            running.leader() != victim
                && System.nanoTime() - trial.gaps().lastAnswerNs() < FLOWING_NS);
    double gapUs =
        running.steps(killedNs, victim, trial.gaps()::answerAfter).values().stream()
            .mapToDouble(Double::doubleValue)
            .sum();
    long resumedNs = killedNs + (long) (gapUs * NS_PER_US);
    long remainingNs = resumedNs + ALONE_SECONDS * SECOND_NS - System.nanoTime();
    Tasks.pause(Math.max(0, TimeUnit.NANOSECONDS.toMillis(remainingNs) + 1));
    return new Gap(victim, killedNs, resumedNs, earlierFailovers);
  }

  /** Returns what went wrong during the latest load. */
  private static Map<String, Double> trouble(Trial trial, LoadResult load, int killedNodeId) {
    Map<String, Double> figures = new LinkedHashMap<>();
    trial
        .system()
        .falseSuspicions(trial.loop().startNs(), killedNodeId)
        .ifPresent(count -> figures.put("false suspicions", (double) count));
    figures.put("unanswered", (double) load.lost());
    return figures;
  }

  static Map<String, Double> compare(Histogram firstSecond, Histogram steady) {
    if (firstSecond.getTotalCount() == 0 || steady.getTotalCount() == 0) {
      throw new CommandException(
          "no operation of a measured period was answered. Stop other work on this machine, or"
              + " lower the rate");
    }
    Map<String, Double> figures = new LinkedHashMap<>();
    for (int percentile : new int[] {50, 99}) {
      double firstUs = Latencies.micros(firstSecond, percentile);
      double steadyUs = Latencies.micros(steady, percentile);
      figures.put("first second p" + percentile + " µs", firstUs);
      figures.put("steady p" + percentile + " µs", steadyUs);
      figures.put("p" + percentile + " / steady", firstUs / steadyUs);
    }
    return figures;
  }

  private String label(String period) {
    return String.format(Locale.ROOT, "%s at %,d/s", period, rate);
  }
}
