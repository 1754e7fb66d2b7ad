package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.engine.process.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Measures how many operations a system answers in a closed loop. With the headline workload, the
 * time runs until the subscriber has its last output, so a system gains nothing by neglecting it.
 *
 * @param sessions the numbers of sessions to measure, in ascending order
 * @param inFlight the number of unanswered operations, which the sessions share equally
 */
public record SaturationRig(LoadOptions options, List<Integer> sessions, int inFlight)
    implements Rig {
  private static final int MAX_SESSIONS = 64;
  private static final long WARM_TIMEOUT_S = 300;
  private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(300);

  /** The warm-up alternates load and rest, because saturated cores starve the JIT compilers. */
  private static final double WARM_UP_STEP_S = 0.25;

  public SaturationRig {
    sessions = sessions.stream().distinct().sorted().toList();
    if (sessions.stream()
        .anyMatch(count -> count < 1 || count > Math.min(MAX_SESSIONS, inFlight))) {
      throw new IllegalArgumentException(
          "--sessions (by default 1,16) must be from 1 to "
              + MAX_SESSIONS
              + ", and at most --in-flight");
    }
    if (options.clients() != 1) {
      throw new IllegalArgumentException(
          "for the saturated rate, use --sessions instead of --clients");
    }
  }

  @Override
  public void run(BenchSystem kind, int run, ResultCollector findings) {
    Optional<OutputCheck> outputs =
        options.headline().map(day -> new OutputCheck(day, SystemNanoClock.INSTANCE));
    LongSupplier received = () -> outputs.map(OutputCheck::received).orElse(0L);
    try (Scratch scratch = Scratch.create(options.parent(), kind.name());
        RunningSystem system = kind.start(scratch);
        ClosedLoop loop = new ClosedLoop(options.operations())) {
      if (options.warmUpSeconds() > 0) {
        RunningSystem.await(
            "the end of the nodes' warm-up", WARM_TIMEOUT_S, system::isWarm, () -> Tasks.pause(10));
      }
      loop.connect(
          sink ->
              outputs.isPresent()
                  ? system.connect(sink, outputs.get().recipients())
                  : system.connect(sink));
      int connected = 1;
      for (int count : sessions) {
        for (; connected < count; connected++) {
          loop.connect(system::connect);
        }
        warmUp(loop, inFlight / count, received, count == sessions.get(0));
        Supplier<ResourceUse> use = () -> ResourceUse.read(system.processes(), scratch.directory());
        Map<String, Double> figures = measure(loop, inFlight / count, received, use);
        if (!system.isFullyRedundant()) {
          throw new CommandException("a node left the cluster under load, so the run is invalid");
        }
        if (count == 1) { // the order of several sessions' operations is unknown
          outputs.ifPresent(
              check -> check.check(loop.offered() + 1, loop.offered(), number -> 0, loop::poll));
        }
        String label = count == 1 ? "1 session" : count + " sessions";
        findings.add(new RunResult(kind.name(), label, run, figures, List.of(), List.of()));
      }
    }
  }

  private void warmUp(ClosedLoop loop, int window, LongSupplier received, boolean isFirst) {
    double seconds = options.warmUpSeconds() / (isFirst ? 1 : 4);
    long endNs = System.nanoTime() + (long) (seconds * TimeUnit.SECONDS.toNanos(1));
    while (System.nanoTime() - endNs < 0) {
      loop.run(window, WARM_UP_STEP_S);
      awaitOutputs(loop, received);
    }
  }

  private Map<String, Double> measure(
      ClosedLoop loop, int window, LongSupplier received, Supplier<ResourceUse> use) {
    ResourceUse before = use.get();
    long offeredBefore = loop.offered();
    long receivedBefore = received.getAsLong();
    long startNs = System.nanoTime();
    loop.run(window, options.seconds());
    long tookNs = awaitOutputs(loop, received) - startNs;
    long count = Math.max(1, loop.offered() - offeredBefore);
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("answers/s", count * (double) TimeUnit.SECONDS.toNanos(1) / tookNs);
    figures.put("outputs/op", (received.getAsLong() - receivedBefore) / (double) count);
    figures.putAll(use.get().costSince(before, count));
    return figures;
  }

  /** Polls until no more outputs arrive, and returns the time of the last one. */
  private static long awaitOutputs(ClosedLoop loop, LongSupplier received) {
    long lastNs = System.nanoTime();
    while (System.nanoTime() - lastNs < QUIET_NS) {
      long before = received.getAsLong();
      loop.poll();
      if (received.getAsLong() > before) {
        lastNs = System.nanoTime();
      } else {
        Tasks.pause(1);
      }
    }
    return lastNs;
  }
}
