package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.LastSeen;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import java.util.List;
import java.util.Locale;

/**
 * Whether what came back is what served: the same directory (I1), with all that it was heard to
 * have (I2), on a host that kept its memory (I7).
 */
final class RestartCheck {
  private final Register register;

  RestartCheck(Register register) {
    this.register = register;
  }

  /** Whether a later process of a member has the directory with which that one served. */
  boolean isBack(Member member, NodeWatch node) {
    if (!node.isGone(member)) {
      return false;
    }
    Home served = register.ledger().home(member);
    Home present = presentHome(node);
    return served == null || (present != null && served.isTakenOverBy(present));
  }

  /** Whether it is back, on a host that has not booted since: it has all that it ever had. */
  boolean hasKeptAll(Member member, NodeWatch node) {
    Home served = register.ledger().home(member);
    Home present = presentHome(node);
    return isBack(member, node)
        && served != null
        && served.isSameBoot(present)
        && lack(node, List.of(node)) == null;
  }

  /** Which home is waited for, and what came instead. */
  String awaited(Member member, NodeWatch node) {
    return "node "
        + member.nodeId()
        + " last served as "
        + Fencing.label(register.ledger().home(member))
        + ", and came back as "
        + Fencing.label(presentHome(node))
        + ": "
        + Fencing.wayOut(member.nodeId(), register.read());
  }

  /**
   * What a node lacks of that which it, or another node, was heard to have: it was put back from a
   * copy, or emptied; null if it lacks nothing.
   */
  String lack(NodeWatch chosen, List<NodeWatch> heard) {
    if (isMadeAnew(chosen)) {
      return String.format(
          Locale.ROOT,
          "the directory of node %d (%s) was made anew since it served",
          chosen.nodeId(),
          Fencing.label(presentHome(chosen)));
    }
    Position journal = chosen.report().journal();
    long ownVersion = register.lastSeen(chosen.nodeId()).ownVersion();
    if (chosen.report().ownVersion() < ownVersion) {
      return String.format(
          Locale.ROOT,
          "the directory of node %d (%s) knows views up to version %d only, and had kept version"
              + " %d",
          chosen.nodeId(),
          Fencing.label(presentHome(chosen)),
          chosen.report().ownVersion(),
          ownVersion);
    }
    for (NodeWatch node : heard) {
      Position had = counting(node);
      if (journal.compareTo(had) < 0) {
        return String.format(
            Locale.ROOT,
            "the journal of node %d (%s) ends at %s, and node %d was heard to have committed up to"
                + " %s",
            chosen.nodeId(),
            Fencing.label(presentHome(chosen)),
            journal,
            node.nodeId(),
            had);
      }
    }
    return null;
  }

  /**
   * Whether its directory was emptied: the id in it is new, though its lock file has the number.
   */
  private boolean isMadeAnew(NodeWatch node) {
    Member needed = FormerMembers.neededAs(node.nodeId(), register.read(), register.former());
    Home served = needed == null ? null : register.ledger().home(needed);
    Home present = presentHome(node);
    return served != null && present != null && served.volumeId() != present.volumeId();
  }

  private Position counting(NodeWatch node) {
    LastSeen seen = register.lastSeen(node.nodeId());
    Home present = presentHome(node);
    boolean isSameBoot =
        present != null && !present.bootId().isEmpty() && present.bootId().equals(seen.bootId());
    return isSameBoot && seen.committed().compareTo(seen.forced()) > 0
        ? seen.committed()
        : seen.forced();
  }

  private Home presentHome(NodeWatch node) {
    return register.ledger().home(new Member(node.nodeId(), node.report().incarnation()));
  }
}
