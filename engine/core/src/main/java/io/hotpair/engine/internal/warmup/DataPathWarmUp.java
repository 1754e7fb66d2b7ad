package io.hotpair.engine.internal.warmup;

import com.sun.management.OperatingSystemMXBean;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.WarmUpMode;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.internal.wiring.ReplicaWiring;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.journal.Journal;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.IoUtil;

/**
 * Warms up a node's data path on a scratch cluster, and keeps that cluster out of the real node's
 * way. The user's service takes part only on request. Otherwise, or if that service fails, a
 * stand-in service warms up the rest.
 *
 * <p>One thread calls {@link #run}. Call {@link #close} after that thread has ended.
 */
public final class DataPathWarmUp implements AutoCloseable {
  private static final long SAMPLE_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /**
   * About 60 seconds. Time is counted in samples, so that a pause of the process does not count.
   */
  private static final int MAX_SAMPLES = 3000;

  /** About 20 seconds. */
  private static final int MAX_STUCK_SAMPLES = 1000;

  /** A scratch cluster closes much faster than this, unless the user's code hangs. */
  private static final long CLOSE_TIMEOUT_MS = 2_500;

  /** Several times the disk space that a scratch cluster needs. */
  private static final long DISK_BYTES = 1L << 30;

  /** A scratch cluster maps up to 200 MiB of files, which count against a container's limit. */
  private static final long MIN_MEMORY_BYTES = 500 << 20;

  /** The heap that a scratch cluster needs apart from its services. */
  private static final long HEAP_BYTES = 9 << 20;

  private final ReplicaPlan plan;
  private final Node node;
  private final Journal journal;
  private final Path directory;
  private final CheckedServiceFactory factory;
  private final Supplier<OperationGenerator> userGenerator;
  private final BooleanSupplier hasIngress;
  private final List<String> streams;
  private RealLoad load;
  private HeapRoom heap;
  private int samples;
  private long operations;
  private int runs;
  private volatile ScratchRun current;

  /**
   * The outcome, as the event {@code warm} reports it.
   *
   * @param why what ended the warm-up.
   * @param service where the service's operations came from, or why the service took no part.
   */
  public record Result(long operations, String why, String service) {
    static Result skipped(String why) {
      return new Result(0, why, "not warmed up");
    }
  }

  /**
   * Call this before the node's threads start.
   *
   * @param userGenerator creates the application's generator, or is null.
   */
  public DataPathWarmUp(
      ReplicaPlan plan,
      ReplicaWiring real,
      Path directory,
      Supplier<OperationGenerator> userGenerator,
      BooleanSupplier hasIngress) {
    this.plan = plan;
    node = real.node();
    journal = real.journal();
    factory = plan.application().factory();
    this.userGenerator = userGenerator;
    this.hasIngress = hasIngress;
    this.directory = directory;
    OutputStreams outputs = node.replicated().outputStreams();
    streams = outputs == null ? List.of() : outputs.names();
  }

  /**
   * Runs the warm-up to its end.
   *
   * @throws CancellationException if the node stops.
   * @throws IllegalStateException if the scratch cluster fails even with the stand-in service.
   */
  public Result run() {
    load = new RealLoad(journal.lastSequence(), System.nanoTime());
    heap = new HeapRoom();
    HostProcess process = plan.threading().process();
    Semaphore turn = process == null ? new Semaphore(1) : process.warmUpTurn();
    while (!turn.tryAcquire()) {
      sample();
    }
    try {
      String lack = lack();
      Result result = lack == null ? warmUp() : Result.skipped(lack);
      IoUtil.delete(directory.toFile(), true);
      return result;
    } finally {
      turn.release();
    }
  }

  /** Returns what the host lacks for a scratch cluster, or null. */
  private String lack() {
    long freeBytes = plan.settings().directory.toFile().getUsableSpace();
    if (freeBytes - DISK_BYTES < plan.settings().all.getLong(Setting.DISK_LOW_BYTES)) {
      return "too little disk space";
    }
    if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
        && system.getTotalMemorySize() < MIN_MEMORY_BYTES) {
      return "too little memory";
    }
    return heap.bytes() < HEAP_BYTES ? "too little heap" : null;
  }

  private Result warmUp() {
    if (userGenerator == null && plan.settings().warmUp != WarmUpMode.FULL) {
      return withStandIn("not warmed up: neither warmUpGenerator nor hotpair.warm.up=full is set");
    }
    if (factory == null) {
      return withStandIn("not warmed up: there is no service factory");
    }
    if (HEAP_BYTES + ScratchCluster.NODES * factory.initialBytes() > heap.bytes()) {
      return withStandIn("not warmed up: the heap has no room for two more instances");
    }
    try {
      if (userGenerator != null) {
        return withService(userGenerator, "generator");
      }
      OperationGenerator recent = recentOperations();
      if (recent != null) {
        return withService(() -> recent, "journal");
      }
    } catch (CancellationException e) {
      throw e;
    } catch (RuntimeException e) {
      return withStandIn("not fully warmed up: " + e.getMessage());
    }
    return withStandIn("not warmed up: there is no generator, and the journal has no operations");
  }

  private Result withService(Supplier<OperationGenerator> generator, String source) {
    var workload =
        new ScratchRun.Workload(
            factory,
            factory.sharedState()::checkScratch,
            generator,
            clients -> clients.connectForNode(streams),
            hasIngress);
    return runWith(workload, source);
  }

  private Result withStandIn(String reason) {
    List<String> echoed = streams.stream().limit(1).toList();
    return runWith(
        ScratchRun.Workload.echo(echoed, clients -> clients.connectForNode(echoed), hasIngress),
        reason);
  }

  private OperationGenerator recentOperations() {
    int maxLength = ScratchSettings.maxOperationLength(plan.settings().all);
    return RecentOperations.of(journal, node.applied(), maxLength).orElse(null);
  }

  /** Supervises one scratch run. */
  private Result runWith(ScratchRun.Workload workload, String service) {
    String why;
    do {
      why = sample();
    } while (why == null && load.isBusy());
    if (why == null) {
      current = ScratchRun.start(plan.settings().all, directory.resolve("run-" + ++runs), workload);
      try {
        why = supervise(current);
      } finally {
        current.cancel();
        operations += current.operations();
      }
    }
    if (load.isEnough()) {
      awaitCompiler();
    }
    return new Result(operations, why, service);
  }

  private String supervise(ScratchRun run) {
    String why = null;
    long steps = 0;
    int stuckSamples = 0;
    while (!run.end().isDone()) {
      String reason = sample();
      if (why == null && reason != null) {
        why = reason;
        run.cancel();
      }
      run.pause(load.isBusy());
      stuckSamples = run.steps() == steps ? stuckSamples + 1 : 0;
      steps = run.steps();
      if (stuckSamples == MAX_STUCK_SAMPLES) {
        run.abandon();
        throw new IllegalStateException("the scratch cluster stopped making progress");
      }
    }
    try {
      return switch (run.end().join()) {
        case COMPILED -> "compiled";
        case SIZE_LIMIT -> "size limit";
        case CANCELLED -> why;
      };
    } catch (CompletionException e) {
      throw new IllegalStateException(String.valueOf(e.getCause()), e.getCause());
    }
  }

  /** Waits for the next sample. Returns why the scratch cluster must end, or null. */
  private String sample() {
    LockSupport.parkNanos(SAMPLE_NS);
    samples++;
    if (node.sharedRole().isStopped() || Thread.currentThread().isInterrupted()) {
      throw new CancellationException();
    }
    long nowNs = System.nanoTime();
    load.sample(journal.lastSequence(), node.isCatchingUp(), nowNs);
    if (load.isEnough()) {
      return "real load";
    }
    if (heap.bytes() < 0) {
      return "heap limit";
    }
    return samples >= MAX_SAMPLES ? "time limit" : null;
  }

  private void awaitCompiler() {
    CompilerWatch compiler = new CompilerWatch();
    while (!compiler.isQuiet() && samples < MAX_SAMPLES) {
      sample();
      compiler.onTime(System.nanoTime());
    }
  }

  /**
   * Waits for a cancelled scratch cluster to close, so that no thread or file outlives the node.
   */
  @Override
  public void close() {
    if (current != null) {
      if (!awaitEnd(current)) {
        current.abandon();
        awaitEnd(current);
      }
      IoUtil.delete(directory.toFile(), true);
    }
  }

  private static boolean awaitEnd(ScratchRun run) {
    return run.end()
        .handle((end, error) -> true)
        .completeOnTimeout(false, CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .join();
  }
}
