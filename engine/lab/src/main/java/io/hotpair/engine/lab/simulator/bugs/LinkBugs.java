package io.hotpair.engine.lab.simulator.bugs;

import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;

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

  /** Puts the position of the link's last request for outputs into each confirmation. */
  static final class ConfirmingWhatIsReceived implements BugInjector {
    private long number;
    private long epoch;

    @Override
    public Frame arriving(SimNode node, Frame frame) {
      FrameEdits.linkFollow(
          frame,
          (sent, copy) -> {
            number = sent.number();
            epoch = sent.numberEpoch();
          });
      return FrameEdits.confirm(frame, copy -> copy.number(number).numberEpoch(epoch));
    }
  }

  static Frame confirmingAnyEpoch(SimNode node, Frame frame) {
    return FrameEdits.confirm(frame, copy -> copy.numberEpoch(0));
  }
}
