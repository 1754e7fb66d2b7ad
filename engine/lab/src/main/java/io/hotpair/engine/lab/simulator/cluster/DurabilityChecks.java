package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.sbe.ForcedDecoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks that one launch of a node sends and commits only what its durability mode allows, given
 * what its disk has (P4, D1, D3). Breaking these rules loses data only if the power fails within
 * one fsync.
 */
final class DurabilityChecks {
  private final SimRun sim;
  private final SimNode node;

  /** The processes whose report of forced durability has reached this launch. */
  private final Set<Member> reported = new HashSet<>();

  private long committedBeforeView;

  DurabilityChecks(SimRun sim, SimNode node) {
    this.sim = sim;
    this.node = node;
  }

  void onReport(Frame frame) {
    ForcedDecoder report =
        new ForcedDecoder().wrapAndApplyHeader(frame.buffer(), 0, new MessageHeaderDecoder());
    reported.add(new Member(report.nodeId(), report.incarnation()));
  }

  void onSending(Frame frame) {
    long fsynced = node.disk().forced();
    if (fsynced == node.disk().last() || node.durability() == Durability.MAPPED) {
      return;
    }
    if (node.durability() == Durability.FORCED && FrameEdits.held(frame) > fsynced) {
      fail("sent-is-fsynced", "reports the append position " + FrameEdits.held(frame));
    }
    if (!maySendFirst() && FrameEdits.lastRecord(frame) > fsynced) {
      fail("sent-is-fsynced", "sends record " + FrameEdits.lastRecord(frame));
    }
  }

  private boolean maySendFirst() {
    return !isAlone()
        && (node.durability() == Durability.FORCED_WHEN_ALONE
            || IntStream.range(0, sim.parameters().nodes()).allMatch(this::awaitsAcks));
  }

  /** Returns whether a node cannot take a record's arrival as proof of this node's fsync. */
  private boolean awaitsAcks(int id) {
    long member = node.protocol().view().incarnationOf(id);
    boolean isUnconfigured = sim.injector().injects(InjectedBug.RAISE_RULES_WHILE_A_NODE_IS_AWAY);
    long known = member != 0 || isUnconfigured ? member : node.protocol().peers().incarnation(id);
    if (id == node.id() || known == 0) {
      return true;
    }
    Member process = new Member(id, known);
    return reported.contains(process) && isForced(process);
  }

  private boolean isForced(Member process) {
    SimNode owner = sim.processOf(process);
    return owner == null || owner.past().durabilityOf(process.incarnation()) == Durability.FORCED;
  }

  private boolean isNoLongerForced(Member member) {
    return !isForced(member) && reported.stream().anyMatch(it -> it.nodeId() == member.nodeId());
  }

  /**
   * Notes what the node has committed under earlier views, up to the moment of the installation.
   */
  void onViewInstalled() {
    committedBeforeView = node.protocol().committed();
  }

  /** Checks that a forced node or a sole member commits only what it has fsynced (D3, W4). */
  void onCommitted(long committed) {
    boolean isCommittedAlone =
        node.durability() != Durability.MAPPED && isAlone() && committed > committedBeforeView;
    if ((isCommittedAlone || node.durability() == Durability.FORCED)
        && committed > node.disk().forced()) {
      fail("committed-is-fsynced", "commits record " + committed);
    }
    if (isCommittedAlone
        && node.disk().kept().forcedVersion() < node.protocol().view().version()
        && !sim.injector().injects(InjectedBug.FORGET_TO_FORCE_WHAT_THE_REGISTER_HAS)) {
      sim.fail(
          new Violation(
              "committed-is-fsynced",
              node.name() + " commits alone under a view that is not fsynced"));
    }
  }

  /** Counts D1's rare situations, when the journal's fsync begins. */
  void beforeFsync() {
    View view = node.protocol().view();
    if (node.protocol().role() == NodeRole.HOT && node.durability() == Durability.FORCED) {
      SimNode primary = sim.node(view.primaryId());
      if (primary.isUp() && primary.disk().forced() < node.disk().last()) {
        sim.reach(Situation.RECORD_AHEAD_OF_FSYNC);
      }
    } else if (node.protocol().role() == NodeRole.PRIMARY
        && node.durability() == Durability.FORCED
        && view.members().stream().anyMatch(this::isNoLongerForced)) {
      sim.reach(Situation.FORCED_PEER_RETURNS_UNFORCED);
    }
  }

  private boolean isAlone() {
    View view = node.protocol().view();
    return view.members().size() == 1 && view.names(node.id(), node.incarnation());
  }

  private void fail(String invariant, String action) {
    sim.fail(
        new Violation(
            invariant,
            node.name() + " " + action + ", but has fsynced only " + node.disk().forced()));
  }
}
