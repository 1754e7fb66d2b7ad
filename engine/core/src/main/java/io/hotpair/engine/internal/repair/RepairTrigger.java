package io.hotpair.engine.internal.repair;

import io.hotpair.engine.internal.node.ReplicaProtocol;
import io.hotpair.engine.protocol.View;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stops a node for repair after a background reader has found corrupt data, but only while another
 * node can serve. Until then the node keeps serving from memory. Sequencing thread.
 */
public final class RepairTrigger {
  private final ReplicaProtocol protocol;
  private final Supplier<@Nullable RuntimeException> corruption;
  private final long maxSilenceNs;
  private final long primaryDelayNs;
  private boolean isCovered;
  private long coveredSinceNs;

  /**
   * @param corruption returns what is corrupt in the node's current files, or null.
   * @param maxSilenceNs a peer or watchdog that has been silent for longer may be dead.
   * @param primaryDelayNs how much longer than a standby a primary waits. If both find corruption,
   *     the standby leaves first and the primary stays, so the two never stop together.
   */
  public RepairTrigger(
      ReplicaProtocol protocol,
      Supplier<@Nullable RuntimeException> corruption,
      long maxSilenceNs,
      long primaryDelayNs) {
    this.maxSilenceNs = maxSilenceNs;
    this.protocol = protocol;
    this.corruption = corruption;
    this.primaryDelayNs = primaryDelayNs;
  }

  /**
   * Checks the node's files.
   *
   * @throws RepairNeededException if the node is to stop now.
   */
  public void onDuty(long nowNs) {
    RuntimeException found = corruption.get();
    boolean wasCovered = isCovered;
    isCovered = found != null && canStop(nowNs);
    if (!isCovered) {
      return;
    }
    if (!wasCovered) {
      coveredSinceNs = nowNs;
    }
    if (!isPrimary() || nowNs - coveredSinceNs >= primaryDelayNs) {
      throw new RepairNeededException(found, false);
    }
  }

  /** The watchdog must be reachable too, or the other node would wait for this one. */
  private boolean canStop(long nowNs) {
    if (protocol.watchdogSilentNs(nowNs) > maxSilenceNs) {
      return false;
    }
    View view = protocol.view();
    for (int i = 0; i < view.members().size(); i++) {
      int nodeId = view.members().get(i).nodeId();
      boolean canServe =
          nodeId != protocol.self().nodeId() && (isPrimary() || nodeId == view.primaryId());
      if (canServe
          && protocol.peers().version(nodeId) == view.version()
          && protocol.peers().silentNs(nodeId, nowNs) <= maxSilenceNs) {
        return true;
      }
    }
    return false;
  }

  private boolean isPrimary() {
    return protocol.view().primaryId() == protocol.self().nodeId();
  }
}
