package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Whether a process is set to what the pair agrees on (I4). */
final class TermsRule {
  private final Register register;
  private final NodeTable nodes;

  TermsRule(Register register, NodeTable nodes) {
    this.register = register;
    this.nodes = nodes;
  }

  /**
   * What differs from the terms in force. They change only while nobody takes part, and once every
   * member of the view comes with the same new ones, so that one that was set up wrongly changes
   * nothing for the others. Operations never become shorter: journals hold the long ones, and a
   * node has no room for those. Returns null if nothing does.
   */
  String difference(Claim claim, View view, Map<Integer, Claim> refused) {
    Terms inForce = register.ledger().terms();
    Terms own = claim.terms();
    if (inForce == null || own.equals(inForce)) {
      return null;
    }
    boolean isShorter = own.operationMaxLength() < inForce.operationMaxLength();
    if (!isShorter && isChangedByAll(claim, view, refused)) {
      return null;
    }
    return String.format(
        Locale.ROOT,
        "node %d has %s; the pair has %s: %s",
        claim.nodeId(),
        differing(own, inForce),
        differing(inForce, own),
        isShorter
            ? "set that, as its journals may hold operations of that length"
            : "set that, or, to change it, stop all nodes and start all with the new value");
  }

  private boolean isChangedByAll(Claim claim, View view, Map<Integer, Claim> refused) {
    for (NodeWatch node : nodes.all()) {
      Claim other = node.nodeId() == claim.nodeId() ? claim : refused.get(node.nodeId());
      boolean isSame = other != null && claim.terms().equals(other.terms());
      boolean isNeeded = view.version() == 0 || view.incarnationOf(node.nodeId()) != 0;
      if (node.isPresent() || (isNeeded && !isSame)) {
        return false;
      }
    }
    return true;
  }

  /** What of some terms is not as in others. */
  private static String differing(Terms terms, Terms others) {
    List<String> differing = new ArrayList<>();
    if (terms.operationMaxLength() != others.operationMaxLength()) {
      differing.add("hotpair.operation.max.length=" + terms.operationMaxLength());
    }
    if (terms.sessionWindow() != others.sessionWindow()) {
      differing.add("hotpair.session.window=" + terms.sessionWindow());
    }
    if (terms.digestInterval() != others.digestInterval()) {
      differing.add("hotpair.digest.interval=" + terms.digestInterval());
    }
    return String.join(", ", differing);
  }
}
