package io.hotpair.engine.lab.simulator.bugs;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;
import io.hotpair.engine.lab.simulator.network.FrameEdits.Ack;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.protocol.Member;
import java.util.HashMap;
import java.util.Map;

/**
 * Injected bugs that affect when records reach the disk. {@link
 * io.hotpair.engine.lab.simulator.plan.InjectedBug} names the protocol rule that each bug violates.
 */
final class DiskBugs {
  /** More records than a primary of the simulator appends between two acks. */
  private static final int UNSYNCED = 64;

  private DiskBugs() {}

  /** Edits the primary's acks so that they also cover the records that it sends next. */
  static Frame aheadOfThePrimarysFsync(SimNode node, Frame frame) {
    return FrameEdits.ack(
        frame,
        ack ->
            node.protocol().role() == NodeRole.HOT
                    && ack.fromId() == node.protocol().view().primaryId()
                ? new Ack(ack.fromId(), ack.incarnation(), ack.epoch(), ack.held() + UNSYNCED)
                : ack);
  }

  /** Every member seems to have reported forced durability. */
  static final class AllSeemForced implements BugInjector {
    @Override
    public boolean injects(InjectedBug rule) {
      return rule == InjectedBug.OVERLAP_FSYNCS_WITH_A_MAPPED_STANDBY;
    }

    @Override
    public void beforeStep(SimNode node) {
      for (Member member : node.protocol().view().members()) {
        node.pipeline().peerInbox().onForced(member.nodeId(), member.incarnation());
      }
    }
  }

  private static boolean isLeftAlone(SimNode node) {
    return node.durability() == Durability.FORCED_WHEN_ALONE
        && node.protocol().view().members().size() == 1;
  }

  /** The only remaining member's fsync takes effect only after the step that has counted it. */
  private static class ForcedNextStep implements BugInjector {
    private final Map<Integer, Long> ended = new HashMap<>();
    private final Map<Integer, Long> counted = new HashMap<>();

    @Override
    public void force(SimNode node, long sequence) {
      if (isLeftAlone(node) && node.protocol().role() == NodeRole.PRIMARY) {
        ended.put(node.id(), sequence);
      } else {
        node.disk().forceUpTo(sequence);
      }
    }

    @Override
    public void onDeath(SimNode node) {
      ended.remove(node.id());
      counted.remove(node.id());
    }

    @Override
    public void beforeStep(SimNode node) {
      if (isDue(node)) {
        node.disk().forceUpTo(counted.remove(node.id()));
      }
      if (ended.containsKey(node.id())) {
        counted.put(node.id(), ended.remove(node.id()));
      }
    }

    boolean isDue(SimNode node) {
      return counted.containsKey(node.id());
    }
  }

  /** The only remaining member never fsyncs. */
  static final class NeverForced implements BugInjector {
    @Override
    public void force(SimNode node, long sequence) {
      if (node.durability() != Durability.FORCED_WHEN_ALONE) {
        node.disk().forceUpTo(sequence);
      }
    }
  }

  /** The only remaining member sends a record first, and fsyncs and applies it in the next step. */
  static final class ForcedLate extends ForcedNextStep {
    @Override
    public boolean isApplying(SimNode node) {
      return !isDue(node);
    }
  }

  /**
   * When a node becomes the only member, it fsyncs new records but not the records that it already
   * has.
   */
  static final class HeldNotForced implements BugInjector {
    @Override
    public void force(SimNode node, long sequence) {
      if (!isLeftAlone(node) || !node.protocol().isViewUnsettled()) {
        node.disk().forceUpTo(sequence);
      }
    }
  }

  /**
   * The only remaining member applies and answers a record at once. It fsyncs and sends the record
   * only in the next step.
   */
  static final class AppliedUnforced extends ForcedNextStep {
    @Override
    public boolean isSending(SimNode node) {
      return !isDue(node);
    }
  }

  /** An fsync makes the records durable, but not the truncation that preceded them. */
  static final class CutNotForced implements BugInjector {
    @Override
    public void force(SimNode node, long sequence) {
      node.disk().forceRecords(sequence);
    }
  }

  /**
   * The primary sends its records first, and writes them to its journal only at the start of the
   * next step. If the process crashes in between, the journal lacks those records.
   */
  static final class SendBeforeJournaling implements BugInjector {
    /** The last sequence that has reached each primary's journal, by node id. */
    private final Map<Integer, Long> journaled = new HashMap<>();

    @Override
    public void beforeStep(SimNode node) {
      if (node.protocol().isSequencing()) {
        journaled.put(node.id(), node.disk().last());
      } else {
        journaled.remove(node.id());
      }
    }

    @Override
    public boolean isApplying(SimNode node) {
      return journaled.getOrDefault(node.id(), Long.MAX_VALUE) >= node.disk().last();
    }

    @Override
    public void onDeath(SimNode node) {
      Long last = journaled.remove(node.id());
      if (last != null && node.protocol().isSequencing()) {
        node.disk().drop(last);
      }
    }
  }
}
