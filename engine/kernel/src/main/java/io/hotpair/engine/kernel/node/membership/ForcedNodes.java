package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * Tracks the processes that have reported forced durability (D1). The report is a promise: for the
 * rest of its life, that process commits only what the primary has acked. The primary may then send
 * records to it before fsyncing them. Used on the sequencing thread.
 */
public final class ForcedNodes {
  private final int nodeId;
  private final PeerTable peers;

  /** For each peer, the incarnation that has reported last, or 0. */
  private final long[] reported = new long[NodeIds.MAX];

  private boolean isAwaitingPrimary;

  ForcedNodes(int nodeId, PeerTable peers) {
    this.nodeId = nodeId;
    this.peers = peers;
  }

  /** Makes this process keep the promise. Call this before it sends its first report. */
  public void awaitPrimary() {
    isAwaitingPrimary = true;
  }

  /** Returns whether this process commits only what the primary has acked. */
  public boolean isAwaitingPrimary() {
    return isAwaitingPrimary;
  }

  public void onReport(int peerId, long incarnation) {
    reported[peerId] = incarnation;
  }

  /** Returns whether a standby of the view waits for this primary's acks. */
  public boolean isAckAwaited(View view) {
    List<Member> members = view.members();
    for (int i = 0; i < members.size(); i++) {
      Member member = members.get(i);
      if (member.nodeId() != nodeId && reported[member.nodeId()] == member.incarnation()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether this primary may send records before it has fsynced them. Every node that it
   * has heard of must have reported, because a node outside the view may be about to join, or may
   * not know of its removal.
   */
  boolean mayOverlapFsyncs(View view) {
    if (!isAwaitingPrimary || view.members().size() == 1) {
      return false;
    }
    for (int id = 0; id < NodeIds.MAX; id++) {
      long member = view.incarnationOf(id);
      long process = member != 0 || !peers.isExpected(id) ? member : peers.incarnation(id);
      if (id != nodeId && process != 0 && reported[id] != process) {
        return false;
      }
    }
    return true;
  }
}
