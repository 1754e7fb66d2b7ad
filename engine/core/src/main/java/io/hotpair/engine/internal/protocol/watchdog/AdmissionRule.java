package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/** Answers the primary's request to add a node to the view, always with a new version (P8c). */
final class AdmissionRule {
  private AdmissionRule() {}

  /**
   * Answers a request by the current primary in the current view. {@code watch} is null if the new
   * node is not configured.
   */
  static Verdict.Grant answer(
      View view, Member newcomer, NodeWatch watch, long registerId, long nowNs) {
    boolean isGranted =
        watch != null
            && view.incarnationOf(newcomer.nodeId()) == 0
            && watch.isAlive(newcomer.incarnation(), nowNs)
            && watch.report().registerId() == registerId;
    return isGranted
        ? NextView.admitted(view, newcomer)
        : NextView.admissionRefused(view, newcomer);
  }
}
