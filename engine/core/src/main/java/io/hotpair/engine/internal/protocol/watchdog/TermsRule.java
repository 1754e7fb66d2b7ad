package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Terms;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.internal.protocol.watchdog.Promises.Answer;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.Comparator;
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

  /**
   * The cluster configuration that a watchdog adopts at a takeover. Nodes do not store it, so it is
   * taken from the settings of the process that is most certain to have it.
   *
   * @param last the highest view that any node has stored.
   * @param answers of processes that are running, or that are registered with that view.
   * @return null if there are no answers: the first node to register then sets the configuration.
   */
  static Terms inForce(KeptView last, List<Answer> answers) {
    View view = last.view();
    // A registered process has passed the check above; the latest one passed it last.
    Comparator<Answer> certainty =
        Comparator.comparing((Answer each) -> each.claim().incarnation() != 0)
            .thenComparing(each -> last.home(each.process()) != null)
            .thenComparingLong(each -> each.claim().incarnation())
            .thenComparing(each -> hasDirectoryOfMember(each.claim(), last))
            .thenComparingInt(each -> each.claim().terms().operationMaxLength())
            .thenComparing(each -> each.claim().nodeId() == view.primaryId());
    return answers.stream().max(certainty).map(each -> each.claim().terms()).orElse(null);
  }

  private static boolean hasDirectoryOfMember(Claim claim, KeptView last) {
    Home served = last.home(new Member(claim.nodeId(), last.view().incarnationOf(claim.nodeId())));
    return served != null && served.volumeId() == claim.home().volumeId();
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
