package io.hotpair.engine.internal.storage;

import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.outputs.LaggingFeeds;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.journal.writer.ChronicleJournal;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.SystemNanoClock;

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
  private final ChronicleJournal log;
  private final Agent toucher;
  private final PeriodicForce force;
  private final OutputRetention retention;
  private final StorageHealth health;
  private long nextUpkeepNs = System.nanoTime();

  /** Opens the output log, if the service uses outputs, and connects it to the node. */
  public NodeOutputs(ReplicaPlan plan, NodeStorage files, Node node, Runnable wake) {
    health = files.health;
    retention = new OutputRetention(plan.settings().all);
    log = node.replicated().outputStreams() == null ? null : files.outputLog();
    toucher = log == null ? null : log.pageToucher();
    force = log == null ? null : new PeriodicForce(log, 0, FORCE_NS, SystemNanoClock.INSTANCE);
    late = new LaggingFeeds(wake, why -> plan.log().event("outputsNotRead", "reason", why));
    // No link reads from an observer, so an observer retains no outputs for links.
    holds =
        plan.settings().isObserver ? LinkHolds.NONE : new LinkHolds(plan.application().feeding());
    node.enableOutputs(log, late, holds);
  }

  @Override
  public int doWork() throws Exception {
    int count = late.work();
    if (log != null) {
      count += toucher.doWork();
      long nowNs = System.nanoTime();
      if (nowNs - nextUpkeepNs >= 0) {
        nextUpkeepNs = nowNs + UPKEEP_NS;
        health.maintain(log, StorageHealth.Task.OUTPUT_PREALLOCATION);
        prune();
      }
      force.doWork();
    }
    return count;
  }

  private void prune() {
    long nowMs = System.currentTimeMillis();
    if (!retention.isDue(log, nowMs)) {
      return;
    }
    try {
      retention.run(log, holds.heldFrom(), nowMs);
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
