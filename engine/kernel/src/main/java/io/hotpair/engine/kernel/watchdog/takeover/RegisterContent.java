package io.hotpair.engine.kernel.watchdog.takeover;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.registration.ConfigurationRule;
import io.hotpair.engine.kernel.watchdog.registration.Promises.Answer;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;

/** Everything that a takeover or a forced promotion writes to the register, in one write. */
public record RegisterContent(
    long ballot, long clusterId, View view, List<Member> former, ClusterMetadata metadata) {
  /**
   * Rebuilds the cluster metadata for a new ballot (W4).
   *
   * @param stored the highest view that a node has stored.
   * @param registrations the known registrations, updated with the directories that an operator has
   *     accepted.
   * @param answers the responses to the watchdog's poll, from processes that are running or are
   *     registered in {@code stored}.
   */
  public static ClusterMetadata rebuildMetadata(
      Register register,
      long ballot,
      StoredView stored,
      List<ProcessRegistration> registrations,
      List<Answer> answers,
      int wireVersion) {
    ClusterMetadata own = register.metadata();
    boolean isBehind = stored.isAfter(register.kept(register.read()));
    ClusterConfiguration configuration =
        isBehind || own.configuration() == null
            ? ConfigurationRule.adopt(stored, answers)
            : own.configuration();
    List<ProcessRegistration> all = new ArrayList<>(registrations);
    for (Answer answer : answers) {
      Member process = answer.process();
      if (!answer.request().configuration().equals(configuration) && !stored.needs(process)) {
        // While it is unknown, it can neither join nor block a change of the values (I4).
        all.removeIf(each -> each.member().equals(process));
      } else if (process.incarnation() != 0
          && all.stream().map(ProcessRegistration::member).noneMatch(process::equals)) {
        all.add(new ProcessRegistration(process, answer.request().storage()));
      }
    }
    return new ClusterMetadata(
        Math.max(own.lastIncarnation(), Ballot.base(ballot)),
        configuration,
        ProcessRegistration.atMost(ClusterMetadata.MAX_REGISTRATIONS, all, stored::needs),
        ballot,
        isBehind ? stored.forcedNodeId() : own.forcedNodeId(),
        wireVersion,
        stored.timeline(),
        lossOf(own.loss(), stored),
        stored.siteState());
  }

  /** The nodes' loss counts, but they may not have received an operator's declaration yet. */
  private static LastLoss lossOf(LastLoss own, StoredView stored) {
    if (stored.view().version() == 0) {
      return own.withoutEpoch();
    }
    return own.isDeclared() && own.epoch() == stored.loss().epoch() ? own : stored.loss();
  }

  public RegisterContent with(View other, ClusterMetadata next) {
    return new RegisterContent(ballot, clusterId, other, former, next);
  }

  /**
   * Returns the content for the forced promotion of a process that another watchdog has registered.
   * The cluster takes its values, because it may have missed a change (I4).
   */
  public RegisterContent promoting(RegistrationRequest request) {
    Member process = new Member(request.nodeId(), request.incarnation());
    List<ProcessRegistration> all = new ArrayList<>(metadata.registrations());
    if (metadata.storage(process) == null) {
      all.add(new ProcessRegistration(process, request.storage()));
    }
    return with(
        view,
        metadata
            .with(metadata.lastIncarnation(), request.configuration())
            .with(
                ProcessRegistration.atMost(
                    ClusterMetadata.MAX_REGISTRATIONS, all, process::equals)));
  }
}
