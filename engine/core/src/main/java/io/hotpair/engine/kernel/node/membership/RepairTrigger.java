package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.protocol.View;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a node stops for repair after a background reader has found corrupt data. The node
 * stops only when another node can serve, and keeps serving from memory until then. Use this class
 * on the sequencing thread.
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
   * @param corruption a supplier of the error for corrupt data in the node's current files, or of
   *     null if none was found
   * @param maxSilenceNs how long a peer or the watchdog may be silent before it is treated as
   *     possibly dead
   * @param primaryDelayNs how much longer a primary waits than a standby before it stops. If both
   *     nodes find corruption, the standby stops first and the primary keeps serving.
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

  /** Returns the corruption for which the node must stop now, or null if it keeps running. */
  public @Nullable RuntimeException due(long nowNs) {
    RuntimeException found = corruption.get();
    boolean wasCovered = isCovered;
    isCovered = found != null && canStop(nowNs);
    if (!isCovered) {
      return null;
    }
    if (!wasCovered) {
      coveredSinceNs = nowNs;
    }
    return !isPrimary() || nowNs - coveredSinceNs >= primaryDelayNs ? found : null;
  }

  /**
   * Returns whether another node could keep serving if this node stopped. The watchdog must be
   * reachable too, because the other node would otherwise keep waiting for this node.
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
