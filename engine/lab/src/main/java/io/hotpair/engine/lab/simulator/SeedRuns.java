package io.hotpair.engine.lab.simulator;

import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The runs of one range of seeds, with one kind of run and one cluster size. */
public final class SeedRuns {
  private static final String SAME_TRACE = "same-seed-same-trace";

  private final SeedRange range;
  private final SimulationOptions options;
  private final Consumer<SimRunResult> onResult;
  private final SimulationReport report = new SimulationReport();

  /** The early runs that have passed, and have yet to be repeated. */
  private final List<SimRunResult> unrepeated = new ArrayList<>();

  private long started;

  /** Creates the runs. The callback receives each seed's final result on the caller's thread. */
  public SeedRuns(SeedRange range, SimulationOptions options, Consumer<SimRunResult> onResult) {
    this.range = range;
    this.options = options;
    this.onResult = onResult;
  }

  /** Starts up to {@code most} seeds. A repeat finds few bugs, so it waits for {@link #finish}. */
  public void startEarly(RunQueue queue, int most) {
    for (int i = 0; i < most && started < range.count(); i++) {
      long seed = range.from() + started++;
      queue.submit(() -> run(seed), this::onEarlyResult);
    }
  }

  private void onEarlyResult(SimRunResult result) {
    if (isToRepeat(result)) {
      unrepeated.add(result);
    } else {
      add(result);
    }
  }

  /** Executes all remaining runs, and returns the results of the whole range. */
  public SimulationReport finish(RunQueue queue) {
    queue.drain();
    unrepeated.forEach(first -> queue.submit(() -> repeat(first), this::add));
    unrepeated.clear();
    while (started < range.count()) {
      long seed = range.from() + started++;
      queue.submit(() -> repeat(run(seed)), this::add);
    }
    queue.drain();
    return report;
  }

  private SimRunResult run(long seed) {
    long begunNs = System.nanoTime();
    SimRunResult result = Simulator.trace(seed, options, 0);
    report.onRun((System.nanoTime() - begunNs) / Math.min(range.threads(), range.count()));
    return result;
  }

  private boolean isToRepeat(SimRunResult first) {
    return range.isTwice() && !first.isFailed();
  }

  private SimRunResult repeat(SimRunResult first) {
    if (!isToRepeat(first) || run(first.seed()).traceDigest() == first.traceDigest()) {
      return first;
    }
    return first.failedWith(
        new Violation(SAME_TRACE, "two runs of seed " + first.seed() + " differ"));
  }

  private void add(SimRunResult result) {
    report.add(result);
    onResult.accept(result);
  }

  public SeedRange range() {
    return range;
  }

  public SimulationOptions options() {
    return options;
  }
}
