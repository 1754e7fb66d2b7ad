package io.hotpair.engine.internal.repair;

import io.hotpair.engine.internal.node.ReplicaProtocol;
import io.hotpair.engine.protocol.View;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stops a node for repair after a background reader has found corrupt data, but only while another
 * node can serve. Until then, the node keeps serving from memory. Use this class on the sequencing
 * thread.
 */
public final class RepairTrigger {
  private final ReplicaProtocol protocol;
  private final Supplier<@Nullable RuntimeException> corruption;
  private final long maxSilenceNs;
  private final long primaryDelayNs;
  private boolean isCovered;
  private long coveredSinceNs;

  /**
   * Creates the trigger.
   *
   * @param corruption supplies the corruption found in the node's current files, or null
   * @param maxSilenceNs the silence after which a peer or the watchdog may be dead
   * @param primaryDelayNs how much longer a primary waits than a standby; if both find corruption,
   *     the standby stops first and the primary stays, so they never stop together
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

  /**
   * Returns whether another node can keep serving. The watchdog must be reachable too, or that node
   * would wait for this one.
   */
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
