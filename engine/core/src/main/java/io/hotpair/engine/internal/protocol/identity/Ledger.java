package io.hotpair.engine.internal.protocol.identity;

import io.hotpair.engine.protocol.Member;
import java.util.List;

/**
 * What the register keeps beside the view. Immutable.
 *
 * @param lastIncarnation the greatest that was given out.
 * @param terms on which all agree, null before the first node was let in.
 * @param seats of the members of the view and of former ones, and of each node's latest process.
 * @param followedId the id that the register had when all members of the view were heard to follow
 *     it; it grants nothing under another id.
 * @param forcedNodeId the node that an operator last forced without naming a version, -1 for none.
 * @param wireVersion of the pair, 0 before the first node was let in.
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

  /** Of a new register. */
  public static final Ledger NEW = new Ledger(0, null, List.of(), 0, -1, 0);

  /** The same after another process was let in. */
  public Ledger with(long incarnation, Terms agreed) {
    return new Ledger(incarnation, agreed, seats, followedId, forcedNodeId, wireVersion);
  }

  public Ledger with(List<Seat> others) {
    return new Ledger(lastIncarnation, terms, others, followedId, forcedNodeId, wireVersion);
  }

  /** The home of a process, null if it is not known: it was let in before homes were kept. */
  public Home home(Member member) {
    return Seat.homeOf(member, seats);
  }

  /** The latest incarnation of a node that was let in, 0 if none was. */
  public long latestIncarnation(int nodeId) {
    long latest = 0;
    for (Seat seat : seats) {
      if (seat.member().nodeId() == nodeId) {
        latest = Math.max(latest, seat.member().incarnation());
      }
    }
    return latest;
  }

  /** The same after an operator forced a node without naming a version. */
  public Ledger forced(int nodeId) {
    return new Ledger(lastIncarnation, terms, seats, followedId, nodeId, wireVersion);
  }

  /** The same with another version of the wire. */
  public Ledger withWire(int version) {
    return new Ledger(lastIncarnation, terms, seats, followedId, forcedNodeId, version);
  }
}
