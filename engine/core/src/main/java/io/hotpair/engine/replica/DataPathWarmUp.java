package io.hotpair.engine.replica;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.session.OutputStreams;
import io.hotpair.engine.internal.warmup.CompilerWatch;
import io.hotpair.engine.internal.warmup.EchoService;
import io.hotpair.engine.internal.warmup.RealLoad;
import io.hotpair.engine.internal.warmup.RecentOperations;
import io.hotpair.engine.internal.warmup.ScratchSettings;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.IoUtil;

/**
 * Warms up a node's data path on a scratch cluster, and keeps that cluster out of the real node's
 * way. If the user's service cannot take part or fails, a stand-in service warms up the rest.
 *
 * <p>One thread calls {@link #run}. Call {@link #close} after that thread has ended.
 */
final class DataPathWarmUp implements AutoCloseable {
  private static final long TIME_LIMIT_NS = TimeUnit.SECONDS.toNanos(60);
  private static final long STALL_NS = TimeUnit.SECONDS.toNanos(20);
  private static final long SAMPLE_NS = TimeUnit.MILLISECONDS.toNanos(20);

  /** A scratch cluster closes much faster than this, unless the user's code hangs. */
  private static final long CLOSE_TIMEOUT_MS = 5_000;

  /** Several times the disk space that a scratch cluster needs. */
  private static final long DISK_BYTES = 1L << 30;

  private final ReplicaContext context;
  private final Node node;
  private final Journal journal;
  private final Path directory;
  private final List<String> streams;
  private RealLoad load;
  private long deadlineNs;
  private long operations;
  private int runs;
  private volatile ScratchRun current;

  /**
   * The outcome, as the event {@code warm} reports it.
   *
   * @param why what ended the warm-up.
   * @param service where the service's operations came from, or why the service took no part.
   */
  record Result(long operations, String why, String service) {}

  /** Call this before the node's threads start. */
  DataPathWarmUp(ReplicaContext context, Node node, Journal journal, Path directory) {
    this.context = context;
    this.node = node;
    this.journal = journal;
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
  Result run() {
    long nowNs = System.nanoTime();
    deadlineNs = nowNs + TIME_LIMIT_NS;
    load = new RealLoad(node.applied(), nowNs);
    long freeBytes = context.checked.directory.toFile().getUsableSpace();
    if (freeBytes - DISK_BYTES < context.settings.getLong(Setting.DISK_LOW_BYTES)) {
      return new Result(0, "too little disk space", "not warmed up");
    }
    String service;
    try {
      Supplier<OperationGenerator> generator = context.warmUpGenerator;
      service = whyNotTheService();
      if (service == null) {
        OperationGenerator recent = generator == null ? recentOperations() : null;
        if (generator != null || recent != null) {
          String why = runWith(context.serviceFactory, recent == null ? generator : () -> recent);
          return new Result(operations, why, recent == null ? "generator" : "journal");
        }
        service = "not warmed up: there is no generator, and the journal has no recent operations";
      }
    } catch (CancellationException e) {
      throw e;
    } catch (RuntimeException e) {
      service = "not fully warmed up: " + e.getMessage();
    }
    List<String> echoed = standInStreams();
    String why = runWith(() -> new EchoService(echoed), () -> EchoService::generate);
    return new Result(operations, why, service);
  }

  /** Returns why the user's service cannot take part, or null if it can. */
  private String whyNotTheService() {
    if (context.serviceFactory == null) {
      return "not warmed up: there is no service factory";
    }
    // Large instances would cause long garbage collections, on both nodes at the same time.
    long neededBytes = ScratchCluster.NODES * context.serviceFactory.initialBytes();
    return neededBytes > freeHeapBytes() / 4 ? "not warmed up: its instances are too large" : null;
  }

  private OperationGenerator recentOperations() {
    int maxLength = ScratchSettings.maxOperationLength(context.settings);
    return RecentOperations.of(journal, node.applied(), maxLength).orElse(null);
  }

  /** The stand-in needs only the stream that the scratch subscriber reads. */
  private List<String> standInStreams() {
    return streams.isEmpty() ? streams : List.of(streams.get(streams.size() - 1));
  }

  /** Supervises one scratch run, and returns what ended it. */
  private String runWith(
      Supplier<ReplicatedService> services, Supplier<OperationGenerator> generator) {
    String why;
    do {
      why = sample();
    } while (why == null && load.isBusy());
    if (why == null) {
      ScratchRun.Workload workload =
          new ScratchRun.Workload(services, generator, clients -> clients.connectForNode(streams));
      current = ScratchRun.start(context.settings, directory.resolve("run-" + ++runs), workload);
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
    return why;
  }

  private String supervise(ScratchRun run) {
    String why = null;
    while (!run.end().isDone()) {
      String reason = sample();
      if (why == null && reason != null) {
        why = reason;
        run.cancel();
      }
      run.pause(load.isBusy());
      if (run.stalledNs(System.nanoTime()) > STALL_NS) {
        throw new IllegalStateException(
            "the scratch cluster made no progress for "
                + TimeUnit.NANOSECONDS.toSeconds(STALL_NS)
                + " s");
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
    if (node.sharedRole().isStopped() || Thread.currentThread().isInterrupted()) {
      throw new CancellationException();
    }
    long nowNs = System.nanoTime();
    boolean isCatchingUp = !node.sharedRole().isAnswering() || node.heldFrom() != Long.MAX_VALUE;
    load.sample(node.applied(), isCatchingUp, nowNs);
    if (load.isEnough()) {
      return "real load";
    }
    if (freeHeapBytes() < Runtime.getRuntime().maxMemory() / 2) {
      return "too little heap";
    }
    return nowNs - deadlineNs >= 0 ? "time limit" : null;
  }

  private void awaitCompiler() {
    CompilerWatch compiler = new CompilerWatch();
    while (!compiler.isQuiet(System.nanoTime()) && System.nanoTime() - deadlineNs < 0) {
      sample();
    }
  }

  private static long freeHeapBytes() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
  }

  /**
   * Waits for a cancelled scratch cluster to close, so that no thread or file outlives the node.
   */
  @Override
  public void close() {
    if (current != null) {
      current
          .end()
          .copy()
          .orTimeout(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
          .exceptionally(e -> null)
          .join();
      IoUtil.delete(directory.toFile(), true);
    }
  }
}
