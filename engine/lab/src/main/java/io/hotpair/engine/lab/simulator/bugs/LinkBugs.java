package io.hotpair.engine.lab.simulator.bugs;

import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.transport.sbe.ConfirmDecoder;

/** Injects the bugs of links, by editing the frames that reach a link's source. */
final class LinkBugs {
  private LinkBugs() {}

  static Frame oneOutputLater(SimNode node, Frame frame) {
    return FrameEdits.linkFollow(
        frame,
        (sent, copy) -> copy.number(sent.number() == 0 ? 0 : sent.number() + 1).numberEpoch(0));
  }

  static Frame withoutEpoch(SimNode node, Frame frame) {
    return FrameEdits.linkFollow(frame, (sent, copy) -> copy.numberEpoch(0));
  }

  /** Makes the link look like one of an earlier release. A node drops another cluster's frames. */
  static Frame withoutConfirmations(SimNode node, Frame frame) {
    return frame.is(ConfirmDecoder.TEMPLATE_ID)
        ? frame.from(RunParameters.CLUSTER_ID + 1)
        : FrameEdits.linkFollow(frame, (sent, copy) -> copy.startedNs(0));
  }

  static Frame confirmingAnyEpoch(SimNode node, Frame frame) {
    return FrameEdits.confirm(frame, copy -> copy.numberEpoch(0));
  }
}
