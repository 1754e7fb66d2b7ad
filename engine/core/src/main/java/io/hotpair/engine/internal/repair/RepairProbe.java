package io.hotpair.engine.internal.repair;

import io.hotpair.engine.internal.wire.ViewFrame;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.message.ControlHandler;
import io.hotpair.transport.sbe.HeartbeatDecoder;
import io.hotpair.transport.sbe.ViewDecoder;
import io.hotpair.transport.sbe.WireRole;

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
public final class RepairProbe implements ControlHandler {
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

  @Override
  public void onView(ViewDecoder frame) {
    Timeline ofFrame = Timeline.read(frame::timeline);
    boolean isNewer =
        ofFrame.is(timeline)
            ? frame.registerId() >= registerId
                && frame.version() >= version
                && frame.version() > view.version()
            : ofFrame.descendsFrom(timeline);
    if (frame.edition() != ViewFrame.RELAYED && isNewer) {
      timeline = ofFrame;
      registerId = frame.registerId();
      version = frame.version();
      view = ViewFrame.decode(frame);
      isServed = false;
    }
  }

  @Override
  public void onHeartbeat(HeartbeatDecoder heartbeat) {
    isServed |=
        heartbeat.role() == WireRole.PRIMARY
            && view.names(heartbeat.nodeId(), heartbeat.incarnation())
            && heartbeat.registerId() == registerId
            && heartbeat.version() == view.version()
            && heartbeat.epoch() == view.epoch();
  }

  public Finding finding() {
    if (view.incarnationOf(nodeId) == 0) {
      return isServed ? Finding.PEER_SERVES : Finding.NONE;
    }
    return view.members().size() == 1 ? Finding.SOLE_MEMBER : Finding.NONE;
  }
}
