package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Decides on the primary's request to add a node to the view. Even a refusal issues a view with a
 * new version, because the primary repeats its request until it sees a new version (P8c).
 */
public final class AdmissionRule {
  private AdmissionRule() {}

  /**
   * Returns the view that accepts or refuses a joining node. The caller must have checked that the
   * request is from the current primary and for the current view.
   *
   * @param watch the failure detector's state for the joining node, or null if that node is not
   *     configured.
   */
  public static Verdict.Grant answer(
      View view, Member newcomer, NodeWatch watch, long registerId, long nowNs) {
    // An earlier watchdog's process first registers again, which checks its settings (W1, I4).
    boolean isGranted =
        watch != null
            && newcomer.incarnation() > Ballot.base(registerId)
            && !watch.isInactive()
            && view.incarnationOf(newcomer.nodeId()) == 0
            && watch.isAlive(newcomer.incarnation(), nowNs)
            && watch.report().registerId() == registerId;
    return isGranted
        ? NextView.admitted(view, newcomer)
        : NextView.admissionRefused(view, newcomer);
  }
}
