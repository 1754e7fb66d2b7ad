package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.protocol.View;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a node stops for repair after a background reader has found corrupt data. A member
 * keeps serving from memory, and asks the watchdog for a view without it. Only the watchdog can
 * keep two members from stopping at once (S10). The nodes of the inactive site stop one at a time,
 * so that the site keeps a copy (X3). Use this class on the sequencing thread.
 */
public final class RepairTrigger {
  private final ReplicaProtocol protocol;
  private final Supplier<@Nullable RuntimeException> corruption;
  private final long maxSilenceNs;
  private final long roundNs;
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
   * @param roundNs the time in which each node of the inactive site gets one turn
   */
  public RepairTrigger(
      ReplicaProtocol protocol,
      Supplier<@Nullable RuntimeException> corruption,
      long maxSilenceNs,
      long roundNs) {
    this.maxSilenceNs = maxSilenceNs;
    this.protocol = protocol;
    this.corruption = corruption;
    this.roundNs = roundNs;
  }

  /** Returns the corruption for which the node must stop now, or null if it keeps running. */
  public @Nullable RuntimeException due(long nowNs) {
    RuntimeException found = corruption.get();
    boolean wasCovered = isCovered;
    protocol.leaving(found != null && protocol.isMember());
    isCovered = found != null && !protocol.isMember() && isPrimaryServing(nowNs);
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
      waitUntil(dueNs + roundNs);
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

  /** The inactive nodes' turns are spread over one round, so that their retries never coincide. */
  private long firstDelayNs(long mates) {
    if (mates == 0) {
      return 0;
    }
    int turn = Long.bitCount(mates & (ownBit() - 1));
    return roundNs + roundNs * turn / (Long.bitCount(mates) + 1);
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
   * Returns whether the next launch would find the primary and the watchdog that a repair needs.
   */
  private boolean isPrimaryServing(long nowNs) {
    View view = protocol.view();
    return view.version() > 0
        && view.primaryId() != protocol.self().nodeId()
        && protocol.watchdogSilentNs(nowNs) <= maxSilenceNs
        && protocol.peers().version(view.primaryId()) == view.version()
        && protocol.peers().silentNs(view.primaryId(), nowNs) <= maxSilenceNs;
  }
}
