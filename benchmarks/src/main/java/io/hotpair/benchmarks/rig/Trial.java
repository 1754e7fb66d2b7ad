package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.engine.lab.harness.load.LoadObserver;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.lab.harness.load.LoadTarget;
import io.hotpair.engine.lab.harness.load.OpenLoop;
import io.hotpair.engine.lab.harness.runqueue.RunQueueSampler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/** A started system with connected clients. Not thread-safe. */
final class Trial implements LoadObserver, AutoCloseable {
  /** The minimum interval between answers that counts as a gap. */
  private static final long GAP_NS = 200_000;

  private static final long WARM_TIMEOUT_S = 300;
  private static final long IDLE_POLL_MS = 5;
  private static final double NS_PER_SECOND = 1e9;
  private static final double NS_PER_MS = 1e6;

  private final LoadOptions options;
  private final Scratch scratch;
  private final RunningSystem system;
  private final OpenLoop loop;
  private final IdleStrategy idle;
  private final List<LoadTarget> targets = new ArrayList<>();
  private final Optional<OutputCheck> outputs;
  private final GapLog gaps = new GapLog(GAP_NS);
  private final long launchNs;
  private LoadObserver observer = LoadObserver.NONE;
  private LatencySeries series;
  private LoadPlan latestPlan;
  private long firstAnswerNs;
  private long offered;
  private long answered;

  /**
   * Starts a system and connects the clients, which use the given idle strategy. Unless the options
   * have no warm-up, it first waits for the nodes' own warm-up.
   */
  Trial(BenchSystem kind, LoadOptions options, IdleStrategy idle) {
    this.options = options;
    this.idle = idle;
    outputs = options.headline().map(day -> new OutputCheck(day, SystemNanoClock.INSTANCE));
    loop = new OpenLoop(options.operations(), this, SystemNanoClock.INSTANCE);
    scratch = options.newScratch(kind);
    try {
      launchNs = System.nanoTime();
      system = kind.start(scratch);
      if (options.warmUpSeconds() > 0) {
        idleUntil("the end of the nodes' warm-up", system::isWarm);
      }
      loop.connect(options.clients(), this::connect);
    } catch (RuntimeException e) {
      scratch.close();
      throw e;
    }
  }

  private LoadTarget connect(LoadTarget.AnswerSink sink) {
    LoadTarget target =
        outputs.isPresent()
            ? system.connect(sink, outputs.get().recipients())
            : system.connect(sink);
    targets.add(target);
    return target;
  }

  @Override
  public void onAnswer(
      long clientSequence, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {
    if (answered++ == 0) {
      firstAnswerNs = atNs;
    }
    gaps.onAnswer(atNs);
  }

  @Override
  public void onLatency(long intendedNs, long latencyNs) {
    series.record(intendedNs, latencyNs);
    observer.onLatency(intendedNs, latencyNs);
  }

  LoadResult load(LoadPlan plan) {
    return load(plan, LoadObserver.NONE);
  }

  /** Runs a load, and passes each latency to the given observer. */
  LoadResult load(LoadPlan plan, LoadObserver latencies) {
    return load(plan, latencies, idle);
  }

  private LoadResult load(LoadPlan plan, LoadObserver latencies, IdleStrategy strategy) {
    observer = latencies;
    latestPlan = plan;
    series = new LatencySeries(plan.intendedNs(plan.count()));
    LoadResult result = loop.run(plan, strategy);
    offered += result.offered();
    return result;
  }

  /**
   * Sends load until the JIT compilers of all processes are quiet, but for no longer than the
   * options allow. The load has rests while the compilers are busy. Returns the seconds that it
   * took.
   */
  double warmUp(long rate) {
    return loadUntilQuiet(rate, options.warmUpSeconds(), JitActivity.ofClientAnd(this));
  }

  double loadUntilQuiet(long rate, double maxSeconds, JitActivity jit) {
    // A step needs at least one operation, however little time is left.
    DoubleConsumer step =
        seconds ->
            load(
                LoadPlan.ofSeconds(rate, 0, Math.max(seconds, 1.0 / rate)),
                LoadObserver.NONE,
                new Rests(idle, jit::wasBusy));
    return untilQuiet(maxSeconds, jit, step);
  }

  /** Sends nothing until the JIT compilers of all processes are quiet, or the time is up. */
  void idleUntilQuiet(double maxSeconds) {
    untilQuiet(maxSeconds, JitActivity.ofClientAnd(this), this::idle);
  }

  private static double untilQuiet(double maxSeconds, JitActivity jit, DoubleConsumer step) {
    long fromNs = System.nanoTime();
    double seconds = 0;
    while (seconds < maxSeconds) {
      step.accept(Math.min(1, maxSeconds - seconds));
      seconds = (System.nanoTime() - fromNs) / NS_PER_SECOND;
      if (jit.isQuiet(System.nanoTime())) {
        break;
      }
    }
    return seconds;
  }

  /** Sends no operations for the given time, but keeps the sessions alive. */
  void idle(double seconds) {
    long endNs = System.nanoTime() + (long) (seconds * NS_PER_SECOND);
    while (System.nanoTime() - endNs < 0) {
      pollAndSleep();
    }
  }

  /** Sends no operations until a condition holds. Throws after a timeout. */
  void idleUntil(String what, BooleanSupplier condition) {
    RunningSystem.await(what, WARM_TIMEOUT_S, condition, this::pollAndSleep);
  }

  private void pollAndSleep() {
    if (poll() == 0) {
      Tasks.pause(IDLE_POLL_MS);
    }
  }

  int poll() {
    int work = 0;
    for (LoadTarget target : targets) {
      work += target.poll();
    }
    return work;
  }

  /**
   * Checks the outputs of the headline workload, and returns their metrics for the latest load. The
   * result is empty for other workloads. It is also empty if an operation is unanswered, because
   * the expected outputs are then unknown.
   *
   * @throws io.hotpair.engine.process.CommandException if an output is missing or differs
   */
  Map<String, Double> checkOutputs() {
    if (outputs.isEmpty() || !isAllAnswered()) {
      return Map.of();
    }
    long before = offered - loop.offered();
    long firstMeasured = before + latestPlan.warmUpCount() + 1;
    return outputs
        .get()
        .check(
            firstMeasured,
            offered,
            number -> loop.intendedNs(number - before),
            () -> idle.idle(poll()));
  }

  /** Like {@link #checkOutputs}, but skips a system that may lose outputs in a failover. */
  Map<String, Double> checkOutputsAfterFailover() {
    return system.keepsOutputsOnFailover() ? checkOutputs() : Map.of();
  }

  /** Returns whether every operation of every load has been answered. */
  boolean isAllAnswered() {
    return answered == offered;
  }

  /** Returns the number of operations in all loads. */
  long offered() {
    return offered;
  }

  /** Returns the number of answers in all loads. */
  long answered() {
    return answered;
  }

  /** Returns the time from starting the processes to the first answer, if there has been one. */
  OptionalDouble launchToFirstAnswerMs() {
    return answered == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of((firstAnswerNs - launchNs) / NS_PER_MS);
  }

  /**
   * Runs a load, and measures run queue latency, machine stalls and the compilers while it runs.
   */
  Measurement measure(LoadPlan plan) {
    JitActivity jit = JitActivity.ofClientAnd(this);
    StallDetector sleeper = new StallDetector(loop::isCounting, SystemNanoClock.INSTANCE);
    IdleStrategy sleep = new SleepingIdleStrategy(StallDetector.SLEEP_NS);
    try (RunQueueSampler runQueue = watch(system.processes(), loop::isCounting);
        AgentRunner sleeping = new AgentRunner(sleep, Throwable::printStackTrace, null, sleeper)) {
      AgentRunner.startOnThread(sleeping);
      LoadResult load = load(plan);
      return new Measurement(
          load, series.rows(), runQueue.stop(), sleeper.stalledNs(), jit.percentOfCore());
    }
  }

  /**
   * Starts sampling the run queue latency of the client and the given processes. The result is
   * unknown if they run on other hosts.
   */
  RunQueueSampler watch(List<ChildProcess> processes, BooleanSupplier isMeasured) {
    if (!system.hosts().isLocal()) {
      return RunQueueSampler.start(List::of, () -> false);
    }
    List<Long> pids = processes.stream().map(ChildProcess::pid).toList();
    return RunQueueSampler.start(() -> pids, isMeasured);
  }

  long launchNs() {
    return launchNs;
  }

  /** Returns the length of all files of a Hotpair node's media driver, written or not. */
  long sharedMemoryOf(int nodeId) {
    try (Stream<Path> files = Files.walk(scratch.memory())) {
      return files
          .filter(file -> file.toString().contains("-" + Site.nameOf(nodeId) + "-"))
          .mapToLong(file -> file.toFile().length())
          .sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  RunningSystem system() {
    return system;
  }

  OpenLoop loop() {
    return loop;
  }

  GapLog gaps() {
    return gaps;
  }

  LatencySeries series() {
    return series;
  }

  ResourceUse resources() {
    return ResourceUse.read(system.processes(), scratch.directory());
  }

  @Override
  public void close() {
    try {
      loop.close();
      system.close();
    } finally {
      scratch.close();
    }
  }
}
