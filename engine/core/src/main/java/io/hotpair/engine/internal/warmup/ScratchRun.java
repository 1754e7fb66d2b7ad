package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.config.Settings;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.IoUtil;

/**
 * Starts a scratch cluster, loads it until the JIT compiler is quiet, and removes it.
 *
 * <p>A run has its own daemon thread, so that its owner can abandon it if the user's code hangs.
 * The owner never interrupts that thread. All methods are thread-safe.
 */
public final class ScratchRun {
  /** The JVM checks a method's call count against its threshold only this often. */
  private static final int CALLS_PER_CHECK = 1024;

  /** These two limits bound the scratch journals and the state of the scratch services. */
  private static final long MAX_OPERATIONS = 200_000;

  private static final long MAX_BYTES = 32 << 20;

  /** The pause between two polls, which leaves the cores to the compiler and the real node. */
  private static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(50);

  private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(5);

  /** Why a run ended. */
  public enum End {
    COMPILED,
    SIZE_LIMIT,
    CANCELLED
  }

  /**
   * What a run executes. The run calls everything on its own thread.
   *
   * @param check throws if a started instance must not receive operations.
   * @param connector connects the clients that suit the purpose of the run.
   * @param isInProcess whether some operations are also submitted in the primary's process.
   */
  public record Workload(
      Supplier<ReplicatedService> services,
      Consumer<ReplicatedService> check,
      Supplier<OperationGenerator> generator,
      Consumer<ScratchClients> connector,
      BooleanSupplier isInProcess) {
    /** Returns a workload for the stand-in service, which publishes on the given streams. */
    public static Workload echo(
        List<String> streams, Consumer<ScratchClients> connector, BooleanSupplier isInProcess) {
      return new Workload(
          () -> new EchoService(streams),
          standIn -> {},
          () -> EchoService::generate,
          connector,
          isInProcess);
    }
  }

  private final Settings real;
  private final Path directory;
  private final Workload workload;
  private final CompletableFuture<End> end = new CompletableFuture<>();
  private volatile boolean isPaused;
  private volatile boolean isCancelled;
  private final AtomicLong steps = new AtomicLong();
  private volatile long operations;
  private volatile ScratchCluster started;

  private ScratchRun(Settings real, Path directory, Workload workload) {
    this.real = real;
    this.directory = directory;
    this.workload = workload;
  }

  /** Starts a run, which creates the directory and deletes it at the end. */
  public static ScratchRun start(Settings real, Path directory, Workload workload) {
    ScratchRun run = new ScratchRun(real, directory, workload);
    startDaemon(run::complete, "warm-up-load");
    return run;
  }

  private static void startDaemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true); // the scratch cluster's threads inherit this
    thread.start();
  }

  /** Returns the future that completes once the scratch cluster and its files are gone. */
  public CompletableFuture<End> end() {
    return end;
  }

  void pause(boolean value) {
    isPaused = value;
  }

  public void cancel() {
    isCancelled = true;
  }

  /**
   * Closes the scratch cluster although the run is stuck in the user's code. Closing a node blocks
   * if the service is stuck, so there is one more closing thread than there are nodes.
   */
  void abandon() {
    cancel();
    ScratchCluster stuck = started;
    for (int i = 0; stuck != null && i <= ScratchCluster.NODES; i++) {
      startDaemon(stuck::close, "warm-up-close");
    }
  }

  long operations() {
    return operations;
  }

  /** Returns a count that keeps rising unless the run is stuck. It also rises during a pause. */
  long steps() {
    return steps.get();
  }

  private void complete() {
    try {
      end.complete(runAndRemove());
    } catch (Throwable e) { // whatever the user's code throws ends only this run
      end.completeExceptionally(e);
    }
  }

  private End runAndRemove() throws IOException {
    try {
      DurableFiles.createDirectories(directory);
      return run(ScratchSettings.of(real, directory));
    } catch (CancellationException e) {
      return End.CANCELLED;
    } finally {
      started = null; // the node keeps this run, but must not keep the scratch services
      IoUtil.delete(directory.toFile(), true);
    }
  }

  private End run(Settings settings) throws IOException {
    try (ScratchCluster cluster = new ScratchCluster(settings, directory);
        ScratchClients clients = new ScratchClients(settings, workload.generator().get())) {
      started = cluster;
      nextStep(clients);
      cluster.startWatchdog();
      for (int i = 0; i < ScratchCluster.NODES; i++) {
        nextStep(clients);
        cluster.startNode(workload.services().get(), workload.check());
      }
      await(cluster, cluster::isRedundant, WAIT_NS);
      nextStep(clients);
      workload.connector().accept(clients);
      // Much of the data path runs only once per batch.
      if (!load(cluster, clients, CompilerWatch.callsToCompile() + CALLS_PER_CHECK)) {
        return End.SIZE_LIMIT;
      }
      cluster.failOver();
      await(cluster, () -> cluster.primary() != null, WAIT_NS);
      return load(cluster, clients, CALLS_PER_CHECK) ? End.COMPILED : End.SIZE_LIMIT;
    }
  }

  /** Sends batches until the compiler is quiet. Returns false if a size limit came first. */
  private boolean load(ScratchCluster cluster, ScratchClients clients, int minBatches) {
    if (workload.isInProcess().getAsBoolean()) {
      clients.connectInProcess(cluster.primary()::ingress);
    }
    CompilerWatch compiler = new CompilerWatch();
    BooleanSupplier isAnswered = clients::poll;
    for (int batch = 0; !compiler.isQuiet() || batch < minBatches; batch++) {
      if (clients.operations() >= MAX_OPERATIONS || clients.bytes() >= MAX_BYTES) {
        return false;
      }
      if (nextStep(clients)) {
        compiler = new CompilerWatch(); // the compiler was quiet only because of the pause
      }
      clients.startBatch(sizeOf(batch));
      await(cluster, isAnswered, POLL_NS);
      operations = clients.operations();
      compiler.onTime(System.nanoTime());
      if (compiler.isBehind()) {
        // More calls would only take the core from the compiler. The load must not stop entirely,
        // because the JVM drops the queued methods that are no longer called.
        LockSupport.parkNanos(WAIT_NS);
      }
    }
    return true;
  }

  /** Mixes single operations with small and large bursts, because they take different paths. */
  private static int sizeOf(int batch) {
    if (batch % 1024 == 1023) {
      return 512;
    }
    return batch % 16 == 15 ? 12 : 1;
  }

  /** Waits while the run is paused, and returns whether it was. */
  private boolean nextStep(ScratchClients clients) {
    boolean wasPaused = false;
    steps.incrementAndGet();
    while (isPaused && !isCancelled) {
      wasPaused = true;
      clients.poll();
      LockSupport.parkNanos(WAIT_NS);
      steps.incrementAndGet();
    }
    checkCancelled();
    return wasPaused;
  }

  private void await(ScratchCluster cluster, BooleanSupplier condition, long idleNs) {
    while (!condition.getAsBoolean()) {
      cluster.check();
      checkCancelled();
      LockSupport.parkNanos(idleNs);
    }
  }

  private void checkCancelled() {
    if (isCancelled) {
      throw new CancellationException();
    }
  }
}
