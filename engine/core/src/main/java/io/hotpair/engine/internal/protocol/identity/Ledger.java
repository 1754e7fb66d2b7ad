package io.hotpair.engine.internal.protocol.identity;

import io.hotpair.engine.protocol.Member;
import java.util.List;

/**
 * The cluster metadata that the register stores in addition to the view. Immutable.
 *
 * @param lastIncarnation the highest incarnation assigned
 * @param terms the cluster configuration, or null before the first node has registered
 * @param seats the registrations of the members, the former members, and each node's latest process
 * @param followedId the register id that all members of the view were last known to follow; the
 *     register issues no views under any other id
 * @param forcedNodeId the node that an operator last force-promoted without naming a view version,
 *     or -1
 * @param wireVersion the cluster's wire version, or 0 before the first node has registered
 */
public record Ledger(
    long lastIncarnation,
    Terms terms,
    List<Seat> seats,
    long followedId,
    int forcedNodeId,
    int wireVersion) {
  /** Room for a member and its successor for each of the 16 nodes that a register can list. */
  public static final int MAX_SEATS = 32;

  /** The metadata of a new register. */
  public static final Ledger NEW = new Ledger(0, null, List.of(), 0, -1, 0);

  /**
   * Returns a copy with the incarnation and cluster configuration of a newly registered process.
   */
  public Ledger with(long incarnation, Terms agreed) {
    return new Ledger(incarnation, agreed, seats, followedId, forcedNodeId, wireVersion);
  }

  public Ledger with(List<Seat> others) {
    return new Ledger(lastIncarnation, terms, others, followedId, forcedNodeId, wireVersion);
  }

  /**
   * Returns a process's storage identity. Returns null if it is unknown, because the process
   * registered before storage identities were recorded.
   */
  public Home home(Member member) {
    return Seat.homeOf(member, seats);
  }

  /** Returns a node's latest registered incarnation, or 0 if there is none. */
  public long latestIncarnation(int nodeId) {
    long latest = 0;
    for (Seat seat : seats) {
      if (seat.member().nodeId() == nodeId) {
        latest = Math.max(latest, seat.member().incarnation());
      }
    }
    return latest;
  }

  /**
   * Returns a copy that records a forced promotion for which the operator named no view version.
   */
  public Ledger forced(int nodeId) {
    return new Ledger(lastIncarnation, terms, seats, followedId, nodeId, wireVersion);
  }

  /** Returns a copy with the given wire version. */
  public Ledger withWire(int version) {
    return new Ledger(lastIncarnation, terms, seats, followedId, forcedNodeId, version);
  }
}
