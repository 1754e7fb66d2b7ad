package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;
import io.hotpair.engine.protocol.View;

/**
 * Checks that a node sends and commits only what its durability mode allows, given what its disk
 * has (P4, D1). Breaking these rules loses data only if the power fails within one fsync.
 */
final class DurabilityChecks {
  private DurabilityChecks() {}

  static void onSending(SimRun sim, SimNode node, Frame frame) {
    long fsynced = node.disk().forced();
    if (fsynced == node.disk().last() || node.durability() == Durability.MAPPED) {
      return;
    }
    if (node.durability() == Durability.FORCED && FrameEdits.held(frame) > fsynced) {
      fail(sim, "sent-is-fsynced", node, "reports the append position " + FrameEdits.held(frame));
    }
    if (!maySendFirst(sim, node) && FrameEdits.lastRecord(frame) > fsynced) {
      fail(sim, "sent-is-fsynced", node, "sends record " + FrameEdits.lastRecord(frame));
    }
  }

  private static boolean maySendFirst(SimRun sim, SimNode node) {
    return !isAlone(node)
        && (node.durability() == Durability.FORCED_WHEN_ALONE
            || node.protocol().view().members().stream()
                .allMatch(it -> sim.parameters().durability(it.nodeId()) == Durability.FORCED));
  }

  /** Checks that a sole member commits only fsynced records. */
  static void onCommitted(SimRun sim, SimNode node, long committed) {
    if (node.durability() != Durability.MAPPED
        && isAlone(node)
        && committed > node.disk().forced()) {
      fail(sim, "committed-is-fsynced", node, "commits record " + committed + " alone");
    }
  }

  /** Counts the overlap that D1 allows, before a node's duty cycle blocks in an fsync. */
  static void beforeFsync(SimRun sim, SimNode node) {
    View view = node.protocol().view();
    if (node.protocol().role() == NodeRole.HOT && node.durability() == Durability.FORCED) {
      SimNode primary = sim.node(view.primaryId());
      if (primary.isInFsync() && primary.disk().forced() < node.disk().last()) {
        sim.reach(Situation.RECORD_AHEAD_OF_FSYNC);
      }
    }
  }

  private static boolean isAlone(SimNode node) {
    View view = node.protocol().view();
    return view.members().size() == 1 && view.names(node.id(), node.incarnation());
  }

  private static void fail(SimRun sim, String invariant, SimNode node, String action) {
    sim.fail(
        new Violation(
            invariant,
            node.name() + " " + action + ", but has fsynced only " + node.disk().forced()));
  }
}
