package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Which of two processes of one node is listened to. A later one that holds the directory of the
 * earlier proves that one dead (I1). One with another directory was let in while the member was
 * silent: if that one speaks again it goes on, and the later one counts once it is silent for good.
 */
final class Precedence {
  private final Register register;

  Precedence(Register register) {
    this.register = register;
  }

  /** Whether a process counts beside the one that was last heard of its node. */
  boolean isHeard(NodeWatch node, long incarnation, View view, long nowNs) {
    long present = node.report().incarnation();
    if (incarnation == present && view.names(node.nodeId(), incarnation)) {
      return true; // nearly always, and nothing is allocated for it
    }
    Member needed = FormerMembers.neededAs(node.nodeId(), view, register.former());
    long member = needed == null ? 0 : needed.incarnation();
    if (incarnation != member && isStranger(new Member(node.nodeId(), incarnation))) {
      return false; // it says who it is, or asks to be let in
    }
    if (incarnation == present || present == 0) {
      return true;
    }
    if (incarnation < present) {
      return incarnation == member && isElsewhere(node.nodeId(), incarnation, present);
    }
    boolean isMemberHere = present == member && node.isAlive(present, nowNs);
    return !isMemberHere || !isElsewhere(node.nodeId(), present, incarnation);
  }

  /**
   * Whether nobody knows which directory a process has, so that none could prove it dead: another
   * register has let it in, or later ones have taken its seat.
   */
  private boolean isStranger(Member process) {
    Ledger ledger = register.ledger();
    boolean hasTakenOver = register.id() >>> Integer.SIZE != 0;
    return ledger.home(process) == null
        && (hasTakenOver || process.incarnation() < ledger.latestIncarnation(process.nodeId()));
  }

  private boolean isElsewhere(int nodeId, long earlier, long later) {
    Home served = register.ledger().home(new Member(nodeId, earlier));
    Home next = register.ledger().home(new Member(nodeId, later));
    return served != null && next != null && !served.isTakenOverBy(next);
  }
}
