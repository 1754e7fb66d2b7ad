package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.snapshot.FileSnapshotTransfers;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.NodeSetup;
import io.hotpair.engine.kernel.outputs.LaggingFeeds;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.kernel.outputs.OutputSender;
import io.hotpair.journal.writer.SegmentedJournal;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * The background agent for a node's output log. It serves subscribers from the log, and deletes old
 * outputs.
 */
public final class NodeOutputs implements Agent {
  private static final long UPKEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * The interval between fsyncs of the output log. Frequent fsyncs keep restarts short, because a
   * starting node must verify all outputs that were not fsynced.
   */
  private static final long FORCE_NS = TimeUnit.SECONDS.toNanos(1);

  private final LaggingFeeds late;
  private final LinkHolds holds;
  private final OutputSender sender;
  private final SegmentedJournal log;
  private final NanoClock clock;
  private final EpochClock retentionClock;
  private final Agent toucher;
  private final OutputRetention retention;
  private final FileSnapshotTransfers transfers;
  private final StorageHealth health;
  private long nextUpkeepNs;
  private long nextForceNs;

  /** Returns the ports with which to create the node, and then this agent. */
  public static NodeSetup.OutputPorts ports(NodeStorage files, LinkHolds holds, Runnable wake) {
    LaggingFeeds late =
        new LaggingFeeds(wake, why -> files.plan.log().event("outputsNotRead", "reason", why));
    return new NodeSetup.OutputPorts(files::outputLog, late, holds);
  }

  public NodeOutputs(NodeStorage files, Node node, NodeSetup.OutputPorts ports) {
    late = ports.late();
    holds = ports.holds();
    StoragePlan plan = files.plan;
    clock = files.port.clock();
    retentionClock =
        new RetentionClock(node::appliedTimestampNs, files.port.wallClock(), files.port.ageClock());
    nextUpkeepNs = clock.nanoTime();
    nextForceNs = nextUpkeepNs + FORCE_NS;
    health = files.health;
    transfers = files.snapshots().transfers();
    retention =
        new OutputRetention(plan.outputs(), files.snapshots().budget, transfers::outputBytesToFree);
    log = node.replicated().outputStreams() == null ? null : files.outputLog();
    toucher = log == null ? null : log.pageToucher();
    sender = node.outputs();
  }

  @Override
  public int doWork() throws Exception {
    int count = late.work();
    if (log != null) {
      count += toucher == null ? 0 : toucher.doWork();
      long nowNs = clock.nanoTime();
      if (nowNs - nextUpkeepNs >= 0) {
        nextUpkeepNs = nowNs + UPKEEP_NS;
        health.maintain(log, StorageHealth.Task.OUTPUT_PREALLOCATION);
        prune();
        long recent = retention.firstToSend();
        transfers.firstOutputToSend(
            recent <= log.firstSequence() || recent > log.lastSequence()
                ? 0
                : Math.min(recent, holds.heldFrom()));
      }
      if (nowNs - nextForceNs >= 0) {
        nextForceNs = nowNs + FORCE_NS;
        log.forceUpTo(log.lastSequence());
      }
    }
    return count;
  }

  private void prune() {
    long nowMs = retentionClock.time();
    if (!retention.isDue(log, nowMs)) {
      return;
    }
    try {
      // The apply thread still compares the later outputs, and may truncate them.
      long needed = Math.min(holds.heldFrom(), sender.published() + 1);
      retention.run(log, needed, nowMs);
      health.onSucceeded(StorageHealth.Task.OUTPUT_RETENTION);
    } catch (RuntimeException e) {
      health.onFailed(StorageHealth.Task.OUTPUT_RETENTION, e.toString());
    }
  }

  @Override
  public void onClose() {
    late.close();
  }

  @Override
  public String roleName() {
    return "hotpair-outputs";
  }
}
