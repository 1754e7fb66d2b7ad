package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.node.Durability;
import io.hotpair.engine.internal.protocol.NodeRole;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Breaks of when records reach the disk; {@link Break} names the rule of each. */
final class DiskBreaks {
  private DiskBreaks() {}

  private static boolean isLeftAlone(SimNode node) {
    return node.durability() == Durability.FORCED_WHEN_ALONE
        && node.protocol().view().members().size() == 1;
  }

  /** A node that is alone forces only in the step after the one in which it should. */
  private static class ForcedNextStep implements Sabotage {
    private final Set<Integer> due = new HashSet<>();

    @Override
    public void force(SimNode node) {
      if (isLeftAlone(node) && node.protocol().role() == NodeRole.PRIMARY) {
        due.add(node.id());
      } else {
        node.disk().force();
      }
    }

    @Override
    public void onDeath(SimNode node) {
      due.remove(node.id());
    }

    @Override
    public void beforeStep(SimNode node) {
      if (due.remove(node.id())) {
        node.disk().force();
      }
    }

    boolean isDue(SimNode node) {
      return due.contains(node.id());
    }
  }

  /** A node that is alone forces nothing. */
  static final class NeverForced implements Sabotage {
    @Override
    public void force(SimNode node) {
      if (node.durability() != Durability.FORCED_WHEN_ALONE) {
        node.disk().force();
      }
    }
  }

  /** A node that is alone forces, and applies, only in the step after the one in which it sends. */
  static final class ForcedLate extends ForcedNextStep {
    @Override
    public boolean isApplying(SimNode node) {
      return !isDue(node);
    }
  }

  /** A node that is left alone forces what comes, but not at once what it holds. */
  static final class HeldNotForced implements Sabotage {
    @Override
    public void force(SimNode node) {
      if (node.durability() != Durability.FORCED_WHEN_ALONE || isLeftAlone(node)) {
        node.disk().force();
      }
    }
  }

  /** A node that is alone applies, and answers, at once; it forces and sends in the next step. */
  static final class AppliedUnforced extends ForcedNextStep {
    @Override
    public boolean isSending(SimNode node) {
      return !isDue(node);
    }
  }

  /** Records are forced, and the cut that came before them is not. */
  static final class CutNotForced implements Sabotage {
    @Override
    public void force(SimNode node) {
      node.disk().forceRecords();
    }
  }

  /**
   * What a primary appends reaches its disk only when its next step begins, after it was sent: a
   * process that dies before that leaves a journal without it.
   */
  static final class SendBeforeJournaling implements Sabotage {
    /** Where the journals of primaries end on the disk, by node id. */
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
