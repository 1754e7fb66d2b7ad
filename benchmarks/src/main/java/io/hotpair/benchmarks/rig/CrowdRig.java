package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.engine.lab.harness.load.Crowd;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures a pair with {@code count} sessions and {@code count} subscribers. It reports the time to
 * connect and to trade. It also reports the time to trade again after a failover, and on a
 * restarted node.
 */
public record CrowdRig(LoadOptions options, int count) implements Rig {
  private static final long TIMEOUT_S = 600;
  private static final double NS_PER_S = 1e9;

  public CrowdRig {
    if (options.size() != 0) {
      throw new IllegalArgumentException("this benchmark uses the order book: remove --size");
    }
  }

  @Override
  public void run(BenchSystem system, int run, ResultCollector findings) {
    try (Scratch scratch = options.newScratch(system);
        RunningSystem pair = system.start(scratch);
        Crowd crowd = crowdOf(pair)) {
      Map<String, Double> figures = new LinkedHashMap<>();
      figures.put("connect s", seconds(() -> crowd.connect(count)));
      figures.put("trade s", seconds(crowd::trade));
      figures.put("refuse the next s", seconds(crowd::connectOneTooMany));
      int first = killPrimary(pair, crowd);
      figures.put("trade after failover s", seconds(crowd::trade));
      pair.start(first);
      figures.put(
          "rejoin s", seconds(() -> crowd.await("the node's rejoin", pair::isFullyRedundant)));
      killPrimary(pair, crowd);
      figures.put("trade on restarted node s", seconds(crowd::trade));
      String label = String.format(Locale.ROOT, "%,d of each", count);
      findings.add(new RunResult(system.name(), label, run, figures, List.of(), List.of()));
    }
  }

  private Crowd crowdOf(RunningSystem pair) {
    return new Crowd(
        pair.clientSettings(),
        options.seed(),
        (what, condition) ->
            RunningSystem.await("'" + what + "'", TIMEOUT_S, condition, () -> requireNode(pair)));
  }

  /** Throws if both nodes have ended. */
  private static void requireNode(RunningSystem pair) {
    if (!pair.node(1).isAlive()) {
      pair.node(0).requireAlive();
    }
  }

  private static int killPrimary(RunningSystem pair, Crowd crowd) {
    crowd.await("the pair is fully redundant", pair::isFullyRedundant);
    int primary = pair.leader();
    pair.node(primary).kill();
    return primary;
  }

  private static double seconds(Runnable step) {
    long startNs = System.nanoTime();
    step.run();
    return (System.nanoTime() - startNs) / NS_PER_S;
  }
}
