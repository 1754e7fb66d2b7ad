package io.hotpair.engine.internal.warmup;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.counters.NodeTimes;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.threads.CallbackThreads;
import io.hotpair.engine.internal.wiring.LoggedNodeEvents;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.journal.segment.SegmentQueues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;

/**
 * Sends a node's first operations to the two miniature nodes instead, while the real node recovers.
 * The real first operations would otherwise wait for the quick compiler. No code of the user runs.
 *
 * <p>A scratch cluster would also cover the transport, but takes seconds to start on shared cores.
 */
public final class LaunchWarmUp implements AutoCloseable {
  static final int OPERATIONS = 2_000;

  /** How long a launch waits before it ends this warm-up early. */
  private static final long MAX_WAIT_MS = 1_000;

  private final Path directory;
  private final Durability durability;
  private final EventLog log;
  private final Thread thread = new Thread(this::run, "warm-up-launch");
  private volatile boolean isCancelled;

  private LaunchWarmUp(Path directory, Durability durability, EventLog log) {
    this.directory = directory;
    this.durability = durability;
    this.log = log;
  }

  /** Starts the warm-up on its own thread. It owns the directory until it is closed. */
  public static LaunchWarmUp start(Path directory, Durability durability, EventLog log) {
    LaunchWarmUp warmUp = new LaunchWarmUp(directory, durability, log);
    warmUp.thread.setDaemon(true);
    warmUp.thread.start();
    return warmUp;
  }

  private void run() {
    long fromNs = System.nanoTime();
    try {
      int operations = trade();
      long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - fromNs);
      log.event("primed", "operations", operations, "tookMs", tookMs);
    } catch (IOException | RuntimeException | Error e) {
      // The next step of the warm-up runs the same code, and reports a lasting cause.
    } finally {
      IoUtil.delete(directory.toFile(), true);
    }
  }

  private int trade() throws IOException {
    try (EventLog scratch = EventLog.open(directory.resolve("events"), "rehearsal");
        NodeWarmUp nodes =
            new NodeWarmUp(
                directory.resolve("nodes"),
                durability,
                new HostClocks(0),
                new LoggedNodeEvents(
                    scratch, sequence -> {}, StageObserver.NONE, NodeTimes.unpublished(), null),
                () -> {},
                SegmentQueues.MAX_RECORDS)) {
      return nodes.trade(OPERATIONS, () -> isCancelled);
    }
  }

  /** Waits up to a second for the warm-up, and then lets it end. */
  public void await() {
    try {
      thread.join(MAX_WAIT_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    isCancelled = true;
  }

  /** Ends the warm-up, and waits until its files are gone. */
  @Override
  public void close() {
    isCancelled = true;
    CallbackThreads.awaitEnd(thread);
  }
}
