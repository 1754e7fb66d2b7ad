package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.protocol.View;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a node stops for repair after a background reader has found corrupt data. The node
 * stops only when another node can serve, and keeps serving from memory until then. The nodes of
 * the inactive site stop one at a time, so that the site keeps a copy (X3). Use this class on the
 * sequencing thread.
 */
public final class RepairTrigger {
  private final ReplicaProtocol protocol;
  private final Supplier<@Nullable RuntimeException> corruption;
  private final long maxSilenceNs;
  private final long primaryDelayNs;
  private boolean isCovered;
  private long dueNs;

  /** The commit position when the wait for {@link #dueNs} began. */
  private long coveredAt;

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
    long mates = protocol.isInactive() ? protocol.sites().inactiveNodes() & ~ownBit() : 0;
    if (!wasCovered) {
      waitUntil(nowNs + firstDelayNs(mates));
    }
    if (nowNs - dueNs < 0) {
      return null;
    }
    if (mates == 0 || hasCopy(mates, nowNs)) {
      return found;
    }
    if (heardSinceDue(mates, nowNs) == mates || nowNs - dueNs >= maxSilenceNs) {
      waitUntil(dueNs + primaryDelayNs);
    }
    return null;
  }

  private void waitUntil(long timeNs) {
    dueNs = timeNs;
    coveredAt = protocol.committed();
  }

  private long ownBit() {
    return 1L << protocol.self().nodeId();
  }

  /** The inactive nodes' turns are spread over one delay, so that their retries never coincide. */
  private long firstDelayNs(long mates) {
    if (mates == 0) {
      return isPrimary() ? primaryDelayNs : 0;
    }
    int turn = Long.bitCount(mates & (ownBit() - 1));
    return primaryDelayNs + primaryDelayNs * turn / (Long.bitCount(mates) + 1);
  }

  /**
   * Returns whether one of the site's other nodes has caught up with this node during its wait.
   * Only a heartbeat from after the wait counts, because that node may have stopped for its own
   * repair.
   */
  private boolean hasCopy(long mates, long nowNs) {
    for (long left = heardSinceDue(mates, nowNs); left != 0 && coveredAt > 0; left &= left - 1) {
      if (protocol.peers().isApplyingFrom(Long.numberOfTrailingZeros(left), coveredAt)) {
        return true;
      }
    }
    return false;
  }

  private long heardSinceDue(long nodes, long nowNs) {
    long heard = 0;
    for (long left = nodes; left != 0; left &= left - 1) {
      if (protocol.peers().silentNs(Long.numberOfTrailingZeros(left), nowNs) <= nowNs - dueNs) {
        heard |= Long.lowestOneBit(left);
      }
    }
    return heard;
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
