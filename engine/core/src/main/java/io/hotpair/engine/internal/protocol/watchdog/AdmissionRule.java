package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/** Answers the primary's request to admit a newcomer (P8 c), always with a new version. */
final class AdmissionRule {
  private AdmissionRule() {}

  /**
   * The answer to a request that the current primary made in the current version. The newcomer's
   * watch is null if its node is not configured.
   */
  static Verdict answer(View view, Member newcomer, NodeWatch watch, long registerId, long nowNs) {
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
