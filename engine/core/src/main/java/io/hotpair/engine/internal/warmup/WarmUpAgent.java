package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.config.WarmUpMode;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.counters.NodeTimes;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.wiring.LoggedNodeEvents;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.IoUtil;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Runs the warm-up, which loads and compiles first the failover code and then the data path. The
 * first real failover and the first real burst would otherwise run uncompiled code.
 *
 * <p>The warm-up starts only after the node has its role, so that it does not delay waiting
 * clients. If the warm-up fails, the node keeps serving.
 */
public final class WarmUpAgent implements Agent {
  private static final int CPU_PERCENT = 25;

  private final Path directory;
  private final EpochNanoClock epochClock;
  private final SharedRole sharedRole;
  private final HostConditions host;
  private final LongSupplier appended;
  private final Durability durability;
  private final EventLog log;
  private final WarmUpMode mode;
  private final Supplier<DataPathWarmUp.Result> dataPath;

  /** What the warm-up observes of the node that serves. */
  public record RealNode(
      SharedRole role, HostConditions host, LongSupplier appended, Durability durability) {}

  /** The agent owns the directory, and deletes it when the warm-up ends. */
  public WarmUpAgent(
      Path directory,
      EpochNanoClock epochClock,
      RealNode node,
      EventLog log,
      WarmUpMode mode,
      Supplier<DataPathWarmUp.Result> dataPath) {
    this.directory = directory;
    this.epochClock = epochClock;
    sharedRole = node.role();
    host = node.host();
    appended = node.appended();
    durability = node.durability();
    this.log = log;
    this.mode = mode;
    this.dataPath = dataPath;
    if (mode == WarmUpMode.OFF) {
      onWarm(DataPathWarmUp.Result.skipped("off"), System.nanoTime());
    }
  }

  /** Deletes the files of a process that was killed during its warm-up. */
  @Override
  public void onStart() {
    IoUtil.delete(directory.toFile(), true);
  }

  @Override
  public int doWork() {
    if (mode == WarmUpMode.OFF) {
      throw new AgentTerminationException("there is no warm-up");
    }
    if (!sharedRole.isAnswering()) {
      return 0;
    }
    try {
      long fromNs = System.nanoTime();
      rehearse();
      DataPathWarmUp.Result result =
          mode == WarmUpMode.FAILOVER
              ? DataPathWarmUp.Result.skipped("failover only")
              : dataPath.get();
      onWarm(result, fromNs);
    } catch (IOException | RuntimeException | Error e) {
      // Stopping the node cancels the warm-up, which is not a failure.
      if (!Thread.currentThread().isInterrupted() && !sharedRole.isStopped()) {
        log.event("notRehearsed", "why", String.valueOf(e.getMessage()));
        new IsolatedFaults(log).onTaskFailed(roleName(), e);
      }
    }
    throw new AgentTerminationException("the warm-up has finished or failed");
  }

  private void onWarm(DataPathWarmUp.Result result, long fromNs) {
    long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs);
    log.event(
        "warm",
        "operations",
        result.operations(),
        "tookMs",
        tookMs,
        "why",
        result.why(),
        "service",
        result.service());
    host.onWarm();
  }

  private void rehearse() throws IOException {
    long fromNs = System.nanoTime();
    try (EventLog rehearsedLog = EventLog.open(directory.resolve("events"), "rehearsal")) {
      LoggedNodeEvents events =
          new LoggedNodeEvents(
              rehearsedLog, sequence -> {}, StageObserver.NONE, NodeTimes.unpublished(), null);
      Pacer pacer = new Pacer(CPU_PERCENT, SystemNanoClock.INSTANCE);
      WarmUpPauses pauses = new WarmUpPauses(appended, SystemNanoClock.INSTANCE);
      try (NodeWarmUp rehearsal =
          new NodeWarmUp(
              directory.resolve("nodes"),
              durability,
              epochClock,
              events,
              () -> pace(pacer, pauses))) {
        long answered = rehearsal.rehearse();
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs);
        log.event("rehearsed", "operations", answered, "tookMs", tookMs);
      }
    } finally {
      IoUtil.delete(directory.toFile(), true);
    }
  }

  private void pace(Pacer pacer, WarmUpPauses pauses) {
    while (pauses.mustPause() && !sharedRole.isStopped()) {
      LockSupport.parkNanos(WarmUpPauses.SAMPLE_NS);
    }
    if (sharedRole.isStopped()) {
      throw new CancellationException(); // or close() would wait for the whole warm-up
    }
    if (!pauses.isQuiet()) {
      pacer.onWork();
    }
  }

  @Override
  public String roleName() {
    return "hotpair-rehearsal";
  }
}
