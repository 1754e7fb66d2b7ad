package io.hotpair.benchmarks.trace;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.rig.JitActivity;
import io.hotpair.benchmarks.rig.LoadOptions;
import io.hotpair.benchmarks.rig.Rests;
import io.hotpair.benchmarks.rig.ResultCollector;
import io.hotpair.benchmarks.rig.Rig;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.benchmarks.system.Workload;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.harness.load.LoadObserver;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.OpenLoop;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Measures the latency of each pipeline stage, at one rate and with one client. Not thread-safe.
 */
public record StageRig(LoadOptions options, long rate) implements Rig {
  /** The share of the warm-up that has rests for the compilers. */
  private static final double RESTING_SHARE = 0.5;

  /** Performs one run. The system must be a Hotpair cluster that runs {@link TracedNode}s. */
  @Override
  public void run(BenchSystem traced, int run, ResultCollector findings) {
    try (Scratch scratch = Scratch.create(options.parent(), "stages")) {
      findings.keep(run(traced, run, scratch));
    } catch (IOException e) {
      throw new CommandException("stamps cannot be read: " + e.getMessage(), e);
    }
  }

  private RunResult run(BenchSystem traced, int run, Scratch scratch) throws IOException {
    Stamps client = new Stamps();
    int primary;
    double compilers;
    AtomicLong earlier = new AtomicLong(); // each load numbers its operations from 1
    LoadObserver stamping =
        new LoadObserver() {
          @Override
          public void onOffered(long number, long atNs) {
            client.stamp(Point.OFFERED, earlier.get() + number, atNs);
          }

          @Override
          public void onAnswer(
              long number, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {
            client.stamp(Point.HEARD, earlier.get() + number, atNs);
          }
        };
    OperationSource operations = Workload.of(options.size(), options.seed());
    try (RunningSystem running = traced.start(scratch);
        OpenLoop loop = new OpenLoop(operations, stamping, SystemNanoClock.INSTANCE)) {
      loop.connect(1, running::connect);
      if (options.warmUpSeconds() * rate >= 1) {
        LoadPlan warmUp = LoadPlan.ofSeconds(rate, 0, options.warmUpSeconds());
        earlier.set(
            loop.run(
                    warmUp,
                    new Rests(
                        YieldingIdleStrategy.INSTANCE,
                        () -> loop.offered() < warmUp.count() * RESTING_SHARE))
                .offered());
      }
      JitActivity jit = JitActivity.ofClientAnd(running, () -> {});
      loop.run(LoadPlan.ofSeconds(rate, 0, options.seconds()), YieldingIdleStrategy.INSTANCE);
      compilers = jit.percentOfCore();
      primary = running.leader();
    }
    Stages stages =
        Stages.of(client, stamps(scratch, primary), stamps(scratch, 1 - primary), earlier.get());
    if (stages.count() == 0) {
      throw new CommandException(
          "no operation passed all stages, because a node was out of the view. Stop other work on"
              + " this machine, or lower the rate");
    }
    Map<String, Double> figures = new LinkedHashMap<>(stages.micros());
    figures.put("operations stamped", (double) stages.count());
    figures.put(RunResult.COMPILERS, compilers);
    String label = String.format(Locale.ROOT, "stages at %,d/s", rate);
    return new RunResult(traced.name(), label, run, figures, List.of(), List.of());
  }

  private static Stamps stamps(Scratch scratch, int nodeId) throws IOException {
    return Stamps.read(TracedNode.file(HotpairSystem.directoryOf(scratch, nodeId)));
  }
}
