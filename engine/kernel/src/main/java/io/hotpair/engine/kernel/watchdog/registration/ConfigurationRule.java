package io.hotpair.engine.kernel.watchdog.registration;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.registration.Promises.Answer;
import io.hotpair.engine.kernel.watchdog.status.RejectionTexts;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.Comparator;
import java.util.List;

/** Checks a process's settings against the cluster configuration (I4). */
public final class ConfigurationRule {
  private final Register register;
  private final NodeTable nodes;

  ConfigurationRule(Register register, NodeTable nodes) {
    this.register = register;
    this.nodes = nodes;
  }

  /** Returns whether a process has other values than those in force. */
  boolean differs(RegistrationRequest request) {
    ClusterConfiguration inForce = register.metadata().configuration();
    return inForce != null && !request.configuration().equals(inForce);
  }

  /**
   * Returns why a process's settings are rejected, or null if they are accepted. The cluster
   * configuration can change only while no node is running, and only after every member has asked
   * to register with the same new values. A single misconfigured node therefore cannot change it.
   * The maximum operation length can never decrease, because journals may contain operations of the
   * old length.
   */
  String objection(RegistrationRequest request, View view, List<RegistrationRequest> rejected) {
    if (!differs(request)) {
      return null;
    }
    return canChange(request) && isChangedByAll(request, view, rejected) ? null : describe(request);
  }

  /** Returns how a process's values differ from those in force, and the remedy. */
  String describe(RegistrationRequest request) {
    return RejectionTexts.otherConfiguration(
        request, register.metadata().configuration(), canChange(request));
  }

  private boolean canChange(RegistrationRequest request) {
    return request.configuration().operationMaxLength()
        >= register.metadata().configuration().operationMaxLength();
  }

  private boolean isChangedByAll(
      RegistrationRequest request, View view, List<RegistrationRequest> rejected) {
    for (NodeWatch node : nodes.all()) {
      boolean agrees =
          node.nodeId() == request.nodeId()
              || rejected.stream()
                  .anyMatch(other ->
                      other.nodeId() == node.nodeId()
                          && other.configuration().equals(request.configuration()));
      boolean isNeeded =
          view.version() == 0
              || FormerMembers.neededAs(node.nodeId(), view, register.former()) != null;
      if (node.isPresent() || (isNeeded && !agrees)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Chooses the cluster configuration for a watchdog that is taking over. Nodes do not store the
   * configuration, so the watchdog copies it from the settings of a node's process. The most
   * recently registered process is preferred, because registration checks those settings.
   *
   * @param stored the highest view that any node has stored.
   * @param answers the responses to the watchdog's poll, from processes that are running or are
   *     registered in {@code stored}.
   * @return the configuration, or null if there are no responses. The first node to register then
   *     sets the configuration.
   */
  public static ClusterConfiguration adopt(StoredView stored, List<Answer> answers) {
    View view = stored.view();
    // A registered process has passed the check above; the latest one passed it last.
    Comparator<Answer> certainty =
        Comparator.comparing((Answer each) -> each.request().incarnation() != 0)
            .thenComparing(each -> stored.storage(each.process()) != null)
            .thenComparingLong(each -> each.request().incarnation())
            .thenComparing(each -> hasDirectoryOfMember(each.request(), stored))
            .thenComparingInt(each -> each.request().configuration().operationMaxLength())
            .thenComparing(each -> each.request().nodeId() == view.primaryId());
    return answers.stream().max(certainty).map(each -> each.request().configuration()).orElse(null);
  }

  private static boolean hasDirectoryOfMember(RegistrationRequest request, StoredView stored) {
    Member member = new Member(request.nodeId(), stored.view().incarnationOf(request.nodeId()));
    StorageIdentity served = stored.storage(member);
    return served != null && served.volumeId() == request.storage().volumeId();
  }
}
