package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.node.links.LinkPlan;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.RingSlot;
import io.hotpair.engine.kernel.node.ring.SlotState;
import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.RecordNumbers;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.service.Forwarded;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.transport.sbe.ConfirmDecoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The invariants of a link (K1 to K3). They are checked against the two clusters' journals and
 * histories, and not against what the link reports.
 */
final class LinkChecks {
  private static final long SESSION_ID = LinkSession.idOf(SimLink.NAME);
  private static final String ONE_HISTORY = "links-follow-one-history";

  static final String HOLD = "links-hold-their-outputs";

  private final SimLink link;
  private final SimRun source;
  private final SimRun target;

  /** The link's records in the target's committed history. */
  private final List<Step> steps = new ArrayList<>();

  /** The hashes of the outputs that a member of the target has ever committed and fsynced. */
  private final LongHashSet stored = new LongHashSet();

  private int storedSteps;

  /** The highest output that the link was allowed to pass over. */
  private long skippedUpTo;

  private boolean hasSourceLost;
  private boolean hasLostSincePlan;

  /** The moves that the operator has confirmed, and that are not committed yet. */
  private final List<LinkMove> confirmed = new ArrayList<>();

  /** A record that either delivers an output or moves the link. The other field is null. */
  private record Step(long sequence, long number, Forwarded output, LinkMove move) {
    static final Step START = new Step(0, 0, null, null);
  }

  LinkChecks(SimLink link) {
    this.link = link;
    source = link.source();
    target = link.target();
  }

  /** Returns a record as a step, or null if it does not change the link's position. */
  private static Step stepAt(SimDisk disk, long sequence) {
    UnsafeBuffer bytes = new UnsafeBuffer(disk.bytes(sequence));
    return stepOf(new RecordFlyweight().wrap(bytes, 0, bytes.capacity()), sequence);
  }

  private static Step stepOf(RecordFields record, long sequence) {
    boolean isOutput = record.kind() == RecordKind.OPERATION;
    if (record.sessionId() != SESSION_ID || !(isOutput || record.kind() == RecordKind.LINK_MOVE)) {
      return null;
    }
    long number = RecordNumbers.storedLinkPosition(record);
    int at = record.payloadOffset();
    return isOutput
        ? new Step(sequence, number, Forwarded.decode(record.buffer(), at), null)
        : new Step(sequence, number, null, LinkMove.decode(number, record.buffer(), at));
  }

  private Step last() {
    return steps.isEmpty() ? Step.START : steps.get(steps.size() - 1);
  }

  /** Checks that a newly committed output directly follows the one before it, in one history. */
  void onCommitted(SimDisk disk, long sequence) {
    Step next = stepAt(disk, sequence);
    if (next == null) {
      return;
    }
    Step last = last();
    if (next.output() != null) {
      boolean isLateStart = last.number() == 0 && isReleased(next.number() - 1);
      boolean isChained = last.output() == null || last.output().hash() == next.output().previous();
      if (!isChained || (next.number() != last.number() + 1 && !isLateStart)) {
        throw new Violation(
            ONE_HISTORY,
            "record "
                + sequence
                + " has output "
                + next.number()
                + ", which does not follow the target's output "
                + last.number());
      }
      target.count("outputs through links");
    } else {
      onMove(next.move());
    }
    steps.add(next);
  }

  private void onMove(LinkMove move) {
    if (!confirmed.remove(move) || move.formerNumber() != last().number()) {
      throw new Violation(
          "decisions-count-once", move + " is committed at output " + last().number());
    }
    target.reach(Situation.LINK_MOVED);
  }

  /** Checks a plan's claim that the source still has an output that the target has applied (R1). */
  void onPlan(LinkPlan plan) {
    confirmed.add(plan.move());
    for (int i = steps.size() - 1; i >= 0 && steps.get(i).output() != null; i--) {
      Step step = steps.get(i);
      boolean isLost = !isInHistory(step.output());
      boolean isOfThisSource = Lineage.of(link.sourceId()) == Lineage.of(RunParameters.CLUSTER_ID);
      if (step.number() > plan.shared()
          ? !isLost && isOfThisSource
          : isLost && plan.isProven() && !hasLostSincePlan) {
        throw new Violation(
            "only-the-stated-loss", "output " + step.number() + " contradicts: " + plan.describe());
      }
    }
  }

  void onPlanRequested() {
    hasLostSincePlan = false;
  }

  /** Checks that a member confirms only a position that it has committed and fsynced (K2). */
  void onConfirmation(SimNode node, Frame frame) {
    ConfirmDecoder sent =
        new ConfirmDecoder().wrapAndApplyHeader(frame.buffer(), 0, new MessageHeaderDecoder());
    long sequence = sent.targetSequence();
    int index = steps.size() - 1;
    while (index >= 0 && steps.get(index).sequence() > sequence) {
      index--;
    }
    boolean isStored = sequence <= Math.min(node.protocol().committed(), node.disk().forced());
    boolean isAbandoned = target.checks().isAbandoned(node);
    if (isAbandoned) { // the operator has vouched that this node is stopped (R1)
      skippedUpTo = Math.max(skippedUpTo, sent.number());
    }
    boolean isChecked = !isAbandoned && sequence <= target.history().committed();
    if (!isStored || (isChecked && sent.number() != (index < 0 ? 0 : steps.get(index).number()))) {
      target.fail(
          new Violation(
              HOLD, node.name() + " confirms output " + sent.number() + " at record " + sequence));
    }
  }

  /** Notes that a member of the target has committed and fsynced its records up to a sequence. */
  void onDurable(long sequence) {
    for (;
        storedSteps < steps.size() && steps.get(storedSteps).sequence() <= sequence;
        storedSteps++) {
      Step step = steps.get(storedSteps);
      if (step.output() == null) {
        skippedUpTo = Math.max(skippedUpTo, step.number());
      } else {
        stored.add(step.output().hash());
        if (storedSteps == 0 || steps.get(storedSteps - 1).number() == 0) {
          skippedUpTo = Math.max(skippedUpTo, step.number() - 1);
        }
      }
    }
  }

  /** Checks that the target has stored every output of the link that a node is about to prune. */
  void beforePruning(SimNode node, long upTo) {
    requireStored(node, 1, upTo, "pruned");
  }

  /** Checks a release at once, because retention seldom runs before the next confirmation. */
  void onReleased(SimNode node, long from, long upTo) {
    requireStored(node, from, Math.min(upTo, node.disk().outputs().last()), "released");
  }

  private void requireStored(SimNode node, long from, long upTo, String action) {
    SimDisk log = node.disk().outputs();
    for (long position = Math.max(from, log.first()); position <= upTo; position++) {
      OutputRecord output = log.output(position);
      if (output.stream() != Forwarded.STREAM_ID) {
        continue;
      }
      Forwarded content = Forwarded.decode(output.buffer(), output.offset());
      if (isInHistory(content)
          && !stored.contains(content.hash())
          && output.number() > skippedUpTo) {
        source.fail(
            new Violation(
                HOLD,
                node.name()
                    + " has "
                    + action
                    + " output "
                    + output.number()
                    + ", which the link's target has not stored"));
      }
      source.count(action + " outputs of links");
    }
  }

  private boolean isInHistory(Forwarded output) {
    return source.history().hasState(output.madeBy(), output.hash());
  }

  private boolean isReleased(long number) {
    return source.history().isReleased(Forwarded.STREAM_ID, number);
  }

  void onTargetLoss(long lastSequence) {
    while (last().sequence() > lastSequence) {
      Step lost = steps.remove(steps.size() - 1);
      if (lost.move() != null) {
        confirmed.add(lost.move()); // the chosen journal may have it uncommitted
      }
    }
    storedSteps = Math.min(storedSteps, steps.size());
  }

  void onSourceLoss() {
    hasSourceLost = true;
    hasLostSincePlan = true;
  }

  /** Checks that a node stops its link only for a cause. */
  void onStopped(SimNode node, String reason) {
    // A member that was removed without knowing it lacks records, and cannot tell.
    boolean isMember = target.watchdog().view().names(node.id(), node.incarnation());
    boolean isMistaken = !isMember || target.checks().isAbandoned(node);
    Step position = positionOf(node);
    if (!node.protocol().isMember() || !(isMistaken || hasCause(position, reason))) {
      throw new Violation(
          "links-stop-for-a-cause", node.name() + " stops its link at " + position + ": " + reason);
    }
    target.reach(Situation.LINK_STOPPED);
  }

  private Step positionOf(SimNode node) {
    // The poll that stops the link may have put its last output into the ring just before.
    OperationRing ring = node.pipeline().ring();
    for (long at = ring.lastPublished(); at > ring.journaled().get(); at--) {
      RingSlot slot = ring.slot(at);
      Step step = slot.state() == SlotState.UNSEQUENCED ? stepOf(slot, 0) : null;
      if (step != null) {
        return step;
      }
    }
    SimDisk disk = node.disk();
    for (long at = disk.last(); at >= disk.first() && at > last().sequence(); at--) {
      Step step = stepAt(disk, at);
      if (step != null) {
        return step;
      }
    }
    return last();
  }

  private boolean hasCause(Step position, String reason) {
    if (reason.contains("is a new cluster")) {
      return Lineage.of(link.sourceId()) != Lineage.of(RunParameters.CLUSTER_ID);
    }
    if (reason.contains("clusters respond")) {
      return link.sourceId() != RunParameters.CLUSTER_ID;
    }
    if (reason.contains("maximum operation length")) {
      return link.publishing().mayOversize();
    }
    if (reason.contains(FaultPlan.SHORTAGE) || reason.contains("its limit of 1 subscribers")) {
      return true;
    }
    if (reason.contains("are gone") && isReleased(position.number() + 1)) {
      return true;
    }
    return position.output() == null ? hasSourceLost : !isInHistory(position.output());
  }

  /** Returns whether the target has every output of the source's history, or has passed it over. */
  boolean hasDeliveredAll() {
    SimNode member = source.processOf(source.watchdog().view().members().get(0));
    long published = member.pipeline().replicated().outputStreams().lastNumber(Forwarded.STREAM_ID);
    Step last = last();
    boolean isLateStart = last.number() == 0 && isReleased(published);
    return (last.number() == published || isLateStart)
        && (last.output() == null || isInHistory(last.output()))
        && target.processes().stream().noneMatch(SimNode::isLinkStopped);
  }

  /** Checks that the target's service has been given each output, also after a move back. */
  void atEnd() {
    for (Step step : steps) {
      if (step.output() != null && !target.history().isApplied(step.sequence())) {
        throw new Violation(ONE_HISTORY, "output " + step.number() + " was never applied");
      }
    }
  }

  @Override
  public String toString() {
    return "the target has output " + last().number();
  }
}
