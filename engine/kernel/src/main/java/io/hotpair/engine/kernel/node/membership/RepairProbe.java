package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Determines whether the cluster is serving without this node, in which case the node may abandon
 * its corrupt files. The probe only listens, and does not register the node. If the node registered
 * with a shortened journal, a cold start could overlook the only copy of some committed records
 * (I2).
 *
 * <p>The probe needs two messages as proof: a view without this node, and a heartbeat that shows
 * the view's primary sequencing under the same view and register. That primary then has all
 * committed records (P7). The view cannot have been superseded, because a later register would have
 * needed the primary's promise (W3).
 */
public final class RepairProbe {
  /** What the probe has learned. */
  public enum Finding {
    /**
     * There is no result yet. For example, the watchdog may not have removed this node's previous
     * process from the view.
     */
    NONE,
    PEER_SERVES,
    /** This node is the only member of the view. */
    SOLE_MEMBER
  }

  private final int nodeId;
  private long registerId;
  private long version;
  private View view = View.NONE;
  private Timeline timeline;
  private boolean isServed;

  /**
   * Creates the probe.
   *
   * @param registerId the id of the watchdog register that is stored in this node's directory
   * @param version the version of the last view that the node is known to have installed; the probe
   *     ignores older views
   * @param stored the node's copy of the register, which the node writes before it acts on a view
   */
  public RepairProbe(int nodeId, long registerId, long version, StoredView stored) {
    this.nodeId = nodeId;
    timeline = stored.timeline();
    // The node may have promised a ballot whose takeover failed. It has no records from that
    // ballot, and the serving watchdog cannot learn of the promise until the node is repaired.
    boolean isStoredCurrent = stored.view().version() >= Math.max(1, version);
    this.registerId = isStoredCurrent ? stored.registerId() : registerId;
    this.version = Math.max(version, stored.view().version());
  }

  /** Receives a view from a watchdog. A view that a node relayed proves nothing. */
  public void onView(StoredView sent) {
    boolean isNewer =
        sent.timeline().is(timeline)
            ? sent.registerId() >= registerId
                && sent.view().version() >= version
                && sent.view().version() > view.version()
            : sent.timeline().descendsFrom(timeline);
    if (isNewer) {
      timeline = sent.timeline();
      registerId = sent.registerId();
      version = sent.view().version();
      view = sent.view();
      isServed = false;
    }
  }

  public void onPrimaryHeartbeat(Member sender, long itsRegisterId, long itsVersion, long epoch) {
    isServed |=
        view.names(sender.nodeId(), sender.incarnation())
            && itsRegisterId == registerId
            && itsVersion == view.version()
            && epoch == view.epoch();
  }

  public Finding finding() {
    if (view.incarnationOf(nodeId) == 0) {
      return isServed ? Finding.PEER_SERVES : Finding.NONE;
    }
    return view.members().size() == 1 ? Finding.SOLE_MEMBER : Finding.NONE;
  }
}
