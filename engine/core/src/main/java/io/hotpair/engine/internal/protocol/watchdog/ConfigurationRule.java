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
import java.util.Comparator;
import java.util.List;

/** Checks a process's settings against the cluster configuration (I4). */
final class ConfigurationRule {
  private final Register register;
  private final NodeTable nodes;

  ConfigurationRule(Register register, NodeTable nodes) {
    this.register = register;
    this.nodes = nodes;
  }

  /**
   * Why a process's settings are rejected, or null if they are accepted. The configuration changes
   * only while no node runs, and only once every member has asked to register with the same new
   * values, so one misconfigured node changes nothing. The maximum operation length never shrinks,
   * because journals may contain longer operations.
   */
  String objection(Claim claim, View view, List<Claim> rejected) {
    Terms inForce = register.ledger().terms();
    if (inForce == null || claim.terms().equals(inForce)) {
      return null;
    }
    boolean canChange = claim.terms().operationMaxLength() >= inForce.operationMaxLength();
    return canChange && isChangedByAll(claim, view, rejected)
        ? null
        : RejectionTexts.otherConfiguration(claim, inForce, canChange);
  }

  private boolean isChangedByAll(Claim claim, View view, List<Claim> rejected) {
    for (NodeWatch node : nodes.all()) {
      boolean agrees =
          node.nodeId() == claim.nodeId()
              || rejected.stream()
                  .anyMatch(
                      other ->
                          other.nodeId() == node.nodeId() && other.terms().equals(claim.terms()));
      boolean isNeeded = view.version() == 0 || view.incarnationOf(node.nodeId()) != 0;
      if (node.isPresent() || (isNeeded && !agrees)) {
        return false;
      }
    }
    return true;
  }

  /**
   * The cluster configuration that a watchdog adopts at a takeover. Nodes do not store it, so it is
   * taken from the settings of the process that is most certain to have it.
   *
   * @param stored the highest view that any node has stored.
   * @param answers of processes that are running, or that are registered with that view.
   * @return null if there are no answers: the first node to register then sets the configuration.
   */
  static Terms adopt(KeptView stored, List<Answer> answers) {
    View view = stored.view();
    // A registered process has passed the check above; the latest one passed it last.
    Comparator<Answer> certainty =
        Comparator.comparing((Answer each) -> each.claim().incarnation() != 0)
            .thenComparing(each -> stored.home(each.process()) != null)
            .thenComparingLong(each -> each.claim().incarnation())
            .thenComparing(each -> hasDirectoryOfMember(each.claim(), stored))
            .thenComparingInt(each -> each.claim().terms().operationMaxLength())
            .thenComparing(each -> each.claim().nodeId() == view.primaryId());
    return answers.stream().max(certainty).map(each -> each.claim().terms()).orElse(null);
  }

  private static boolean hasDirectoryOfMember(Claim claim, KeptView stored) {
    Member member = new Member(claim.nodeId(), stored.view().incarnationOf(claim.nodeId()));
    Home served = stored.home(member);
    return served != null && served.volumeId() == claim.home().volumeId();
  }
}
