package io.hotpair.engine.internal.storage;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.kernel.node.membership.RepairTrigger;

/**
 * Thrown when a running node stops because its files are corrupt. The next launch repairs the
 * files.
 */
public final class RepairNeededException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isFatal;

  /**
   * Creates the exception.
   *
   * @param isFatal whether the node cannot run without the corrupt data
   */
  public RepairNeededException(Throwable corruption, boolean isFatal) {
    super(
        NoticeCode.STORAGE_CORRUPT.message(
            "This node has stopped because its files are corrupt. Launch it again: if another node"
                + " serves, this node copies that node's data and nothing is lost. Cause: "
                + corruption.getMessage()),
        corruption);
    this.isFatal = isFatal;
  }

  public boolean isFatal() {
    return isFatal;
  }

  /** Stops the node if the trigger says so. */
  public static void throwIfDue(RepairTrigger trigger, long nowNs) {
    RuntimeException corruption = trigger.due(nowNs);
    if (corruption != null) {
      throw new RepairNeededException(corruption, false);
    }
  }
}
