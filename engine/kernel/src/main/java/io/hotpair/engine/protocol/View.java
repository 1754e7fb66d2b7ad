package io.hotpair.engine.protocol;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The cluster's current members and its primary. Only the watchdog creates views, and the nodes
 * install them. Immutable.
 *
 * @param version increases by 1 with every new view. It is 0 before the first view.
 * @param epoch the equivalent of Raft's term. It increases whenever a different node or a restarted
 *     node becomes primary. It is 0 before the first view. A failover adds 1, but a cold start or a
 *     forced promotion may skip many numbers.
 * @param primaryId the node id of the primary, which is a member. It is {@link #NO_PRIMARY} only in
 *     version 0.
 * @param members the members in ascending order of node id, without duplicates.
 * @param isForced whether this epoch began with an operator's forced promotion, which may have lost
 *     committed operations (P9).
 */
public record View(
    long version, long epoch, int primaryId, List<Member> members, boolean isForced) {
  /** The value of {@link #primaryId} when there is no primary. */
  public static final int NO_PRIMARY = -1;

  /** The empty view that a node has until it receives its first view. */
  public static final View NONE = new View(0, 0, NO_PRIMARY, List.of());

  /** Creates a view of an epoch that did not begin with a forced promotion. */
  public View(long version, long epoch, int primaryId, List<Member> members) {
    this(version, epoch, primaryId, members, false);
  }

  /**
   * Returns the next version of this view, with the same epoch and primary but with the given
   * members.
   */
  public View nextWith(List<Member> others) {
    return new View(version + 1, epoch, primaryId, others, isForced);
  }

  /** Validates the arguments, and sorts the members by node id. */
  public View {
    List<Member> ordered = new ArrayList<>(members);
    ordered.sort(Comparator.comparingInt(Member::nodeId));
    members = List.copyOf(ordered);
    for (int i = 1; i < members.size(); i++) {
      if (members.get(i - 1).nodeId() == members.get(i).nodeId()) {
        throw new IllegalArgumentException("node " + members.get(i).nodeId() + " is listed twice");
      }
    }
    if (version < 0 || epoch < 0) {
      throw new IllegalArgumentException(
          "version " + version + " and epoch " + epoch + " must not be negative");
    }
    if (version > 0 && incarnationOf(members, primaryId) == 0) {
      throw new IllegalArgumentException(
          "primary " + primaryId + " is not among the members " + members);
    }
  }

  /** Returns the incarnation of a member, or 0 if the node is not a member. */
  public long incarnationOf(int nodeId) {
    return incarnationOf(members, nodeId);
  }

  /** Returns whether exactly this incarnation of a node is a member. */
  public boolean names(int nodeId, long incarnation) {
    return incarnation != 0 && incarnationOf(nodeId) == incarnation;
  }

  private static long incarnationOf(List<Member> members, int nodeId) {
    for (int i = 0; i < members.size(); i++) {
      if (members.get(i).nodeId() == nodeId) {
        return members.get(i).incarnation();
      }
    }
    return 0;
  }
}
