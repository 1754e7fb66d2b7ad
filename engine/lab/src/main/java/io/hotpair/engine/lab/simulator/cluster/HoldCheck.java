package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.service.Forwarded;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.transport.sbe.ConfirmDecoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Checks that one launch of a link's source holds every output after the confirmation that counts
 * (K2). An output that the target once stored must be held again if the target has lost it.
 */
final class HoldCheck {
  /** A confirmation outranks those of earlier records for at least this long. */
  private static final long RANK_NS = 5_000_000_000L;

  private static final Comparator<Confirmation> RANK =
      Comparator.comparingLong(Confirmation::targetEpoch)
          .thenComparingLong(Confirmation::targetSequence);

  private final SimLink link;
  private final SimNode node;
  private final LinkHolds holds;
  private final List<Confirmation> arrived = new ArrayList<>();
  private long heldFrom;

  /** The link's last output before {@link #heldFrom}. The log may no longer have it. */
  private long released;

  /** The confirmation with the target's latest record, or null. */
  private Confirmation top;

  /** The highest output that a confirmation may have released. */
  private long releasable;

  private record Confirmation(long number, long targetEpoch, long targetSequence, long arrivedNs) {}

  HoldCheck(SimLink link, SimNode node, LinkHolds holds) {
    this.link = link;
    this.node = node;
    this.holds = holds;
    heldFrom = holds.heldFrom();
  }

  void onConfirmation(Frame frame) {
    ConfirmDecoder sent =
        new ConfirmDecoder().wrapAndApplyHeader(frame.buffer(), 0, new MessageHeaderDecoder());
    arrived.add(
        new Confirmation(
            sent.number(), sent.targetEpoch(), sent.targetSequence(), node.monotonicNs()));
  }

  void afterDutyCycle() {
    long before = heldFrom;
    heldFrom = holds.heldFrom();
    link.checks().onReleased(node, before, heldFrom - 1);
    long releasedBefore = released;
    if (heldFrom != before) {
      released = Math.max(heldFrom > before ? released : 0, lastOutputBefore(heldFrom));
    }
    if (holds.hasQueuedConfirmations()) {
      return;
    }
    arrived.forEach(this::rank);
    arrived.clear();
    if (top == null) {
      return; // until the first confirmation, a subscriber's reports may release outputs
    }
    if (releasedBefore > releasable) {
      link.source().reach(Situation.LINK_CONFIRMS_LESS);
    }
    if (released > releasable) {
      throw new Violation(
          LinkChecks.HOLD,
          node.name()
              + " does not hold output "
              + released
              + ", but the link now confirms only "
              + releasable);
    }
  }

  private void rank(Confirmation next) {
    if (top == null || RANK.compare(next, top) >= 0) {
      top = next;
      releasable = next.number();
    } else if (node.monotonicNs() - top.arrivedNs() >= RANK_NS) {
      releasable = Math.max(releasable, next.number());
    }
  }

  /** Returns the number of the link's last logged output before a position, or 0. */
  private long lastOutputBefore(long position) {
    SimDisk log = node.disk().outputs();
    for (long at = Math.min(position - 1, log.last()); at >= log.first(); at--) {
      OutputRecord output = log.output(at);
      if (output.stream() == Forwarded.STREAM_ID) {
        return output.number();
      }
    }
    return 0;
  }

  /** Returns whether the node holds no output for the link. */
  boolean isReleased() {
    return holds.heldFrom() > node.pipeline().outputs().published();
  }
}
