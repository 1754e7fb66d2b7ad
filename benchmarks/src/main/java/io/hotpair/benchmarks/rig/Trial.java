package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.benchmarks.system.Workload;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.harness.ChildProcess;
import io.hotpair.engine.harness.load.LoadObserver;
import io.hotpair.engine.harness.load.LoadPlan;
import io.hotpair.engine.harness.load.LoadResult;
import io.hotpair.engine.harness.load.OpenLoop;
import io.hotpair.engine.harness.runqueue.RunQueueSampler;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;

/** A started system with connected clients. Not thread-safe. */
final class Trial implements LoadObserver, AutoCloseable {
  /** The minimum interval between answers that counts as a gap. */
  private static final long GAP_NS = 200_000;

  private final Scratch scratch;
  private final RunningSystem system;
  private final OpenLoop loop;
  private final IdleStrategy idle;
  private final GapLog gaps = new GapLog(GAP_NS);
  private LatencySeries series;

  /** Starts a system and connects the clients, which use the given idle strategy. */
  Trial(BenchSystem kind, LoadOptions options, IdleStrategy idle) {
    this.idle = idle;
    scratch = Scratch.create(options.parent(), kind.name());
    try {
      OperationSource operations = Workload.of(options.size(), options.seed());
      loop = new OpenLoop(operations, this, SystemNanoClock.INSTANCE);
      system = kind.start(scratch);
      loop.connect(options.clients(), system::connect);
    } catch (RuntimeException e) {
      scratch.close();
      throw e;
    }
  }

  @Override
  public void onAnswer(
      long clientSequence, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {
    gaps.onAnswer(atNs);
  }

  @Override
  public void onLatency(long intendedNs, long latencyNs) {
    series.record(intendedNs, latencyNs);
  }

  LoadResult load(LoadPlan plan) {
    series = new LatencySeries(plan.intendedNs(plan.count()));
    return loop.run(plan, idle);
  }

  /** Runs a load, and measures run queue latency and machine stalls while it runs. */
  Measurement measure(LoadPlan plan) {
    StallDetector sleeper = new StallDetector(loop::isCounting, SystemNanoClock.INSTANCE);
    IdleStrategy sleep = new SleepingIdleStrategy(StallDetector.SLEEP_NS);
    try (RunQueueSampler runQueue = watch(system.processes(), loop::isCounting);
        AgentRunner sleeping = new AgentRunner(sleep, Throwable::printStackTrace, null, sleeper)) {
      AgentRunner.startOnThread(sleeping);
      LoadResult load = load(plan);
      return new Measurement(load, series.rows(), runQueue.stop(), sleeper.stalledNs());
    }
  }

  /** Starts sampling the run queue latency of the client and the given processes. */
  static RunQueueSampler watch(List<ChildProcess> processes, BooleanSupplier isMeasured) {
    List<Long> pids = processes.stream().map(ChildProcess::pid).toList();
    return RunQueueSampler.start(() -> pids, isMeasured);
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
