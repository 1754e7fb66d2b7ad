package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks, on every node, the Admit records that are in effect (P8 b). The primary writes an Admit
 * record before it asks the watchdog to add a joining replica to the view.
 *
 * <p>While an Admit record is in effect, that record and all later records commit only after the
 * joining replica has appended them. An Admit record stays in effect until it is cancelled or
 * truncated, or until the node installs a newer view. The newer view need not include the joining
 * replica.
 *
 * <p>A node that misses some views may have several Admit records in effect. A later Admit record
 * does not replace an earlier one, because the earlier record's replica may have become a member in
 * the meantime.
 */
final class Admission {
  private final List<Admit> admits = new ArrayList<>();

  private record Admit(int nodeId, long incarnation, long version, long sequence) {
    boolean isOf(int newcomerId, long newcomerIncarnation) {
      return nodeId == newcomerId && incarnation == newcomerIncarnation;
    }
  }

  void onAdmit(int newcomerId, long newcomerIncarnation, long viewVersion, long recordSequence) {
    assert newcomerIncarnation > 0 && viewVersion > 0 && recordSequence > 0
        : "an Admit record names a process and a view";
    admits.add(new Admit(newcomerId, newcomerIncarnation, viewVersion, recordSequence));
  }

  void onCancel(int newcomerId, long newcomerIncarnation) {
    admits.removeIf(admit -> admit.isOf(newcomerId, newcomerIncarnation));
  }

  void onJournalTruncated(long lastSequence) {
    admits.removeIf(admit -> admit.sequence() > lastSequence);
  }

  /** Removes the Admit records that were written under an older view. */
  void onView(View view) {
    admits.removeIf(admit -> admit.version() < view.version());
  }

  /** Returns whether any Admit record is in effect. */
  boolean isBinding(View view) {
    for (int i = 0; i < admits.size(); i++) {
      if (admits.get(i).version() >= view.version()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the highest sequence that may commit under the Admit records in effect. Each Admit
   * record holds commits back until its joining replica has appended the records.
   *
   * <p>An Admit record for this process sets no limit. An Admit record for a later incarnation of
   * this node does set a limit, because that process has its own append position.
   *
   * @param held the highest sequence that could commit without any Admit record.
   */
  long limit(int nodeId, View view, AppendPositions holds, long held) {
    long limit = held;
    for (int i = 0; i < admits.size(); i++) {
      Admit admit = admits.get(i);
      boolean isOwn = admit.isOf(nodeId, view.incarnationOf(nodeId));
      if (admit.version() >= view.version() && !isOwn) {
        long newcomer = holds.held(admit.nodeId(), admit.incarnation(), view.epoch());
        limit = Math.min(limit, Math.max(newcomer, admit.sequence() - 1));
      }
    }
    return limit;
  }

  /**
   * Returns the sequence of the Admit record in effect for a joining replica, or 0 if there is
   * none.
   */
  long sequenceOf(int newcomerId, long newcomerIncarnation, View view) {
    for (int i = admits.size() - 1; i >= 0; i--) {
      Admit admit = admits.get(i);
      if (admit.version() >= view.version() && admit.isOf(newcomerId, newcomerIncarnation)) {
        return admit.sequence();
      }
    }
    return 0;
  }
}
