package io.hotpair.engine.internal.protocol.identity;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * A view as each node keeps it, with what the register has beside it (W4): so that another watchdog
 * can go on without the register's disk.
 *
 * @param registerId of the register that it is from, 0 for none.
 * @param former nodes that may be needed beside its members.
 * @param seats where the members and former ones are, and whoever else is let in.
 * @param forcedNodeId the node that an operator last forced without naming a version, -1 for none.
 * @param wireVersion of the pair, 0 if it is not known.
 */
public record KeptView(
    long registerId,
    View view,
    List<Member> former,
    List<Seat> seats,
    int forcedNodeId,
    int wireVersion) {
  /** Of a directory that was never told one. */
  public static final KeptView NONE = new KeptView(0, View.NONE, List.of(), List.of(), -1, 0);

  /** The same with another view. */
  public KeptView with(View other) {
    return new KeptView(registerId, other, former, seats, forcedNodeId, wireVersion);
  }

  public KeptView with(List<Seat> others) {
    return new KeptView(registerId, view, former, List.copyOf(others), forcedNodeId, wireVersion);
  }

  /** Whether a process is a member of the view, or a former member that a cold start waits for. */
  public boolean needs(Member process) {
    return view.names(process.nodeId(), process.incarnation()) || former.contains(process);
  }

  /** Where a process is; null if it is not known. */
  public Home home(Member member) {
    return Seat.homeOf(member, seats);
  }
}
