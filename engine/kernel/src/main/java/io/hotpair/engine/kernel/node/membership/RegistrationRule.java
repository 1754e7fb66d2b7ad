package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.RegistrationResponse;

/** Decides what a watchdog's response to a registration request means for this process (I1). */
public record RegistrationRule(
    ReplicaProtocol protocol,
    FollowedRegister register,
    FollowedTimeline timeline,
    ClusterConfiguration configuration) {
  public enum Verdict {
    IGNORED,
    REFUSED,
    ACCEPTED,
    CONFIRMED,
    /** A watchdog that has taken over has given this process a new incarnation. */
    RENEWED
  }

  /**
   * Judges a response that is addressed to this process.
   *
   * @throws ReplacedProcessException if the watchdog rejects this registered process.
   */
  public Verdict judge(RegistrationResponse response) {
    boolean isFollowed =
        response.registerId() >= register.id() && timeline.mayFollow(response.timeline());
    if (protocol.incarnation() == 0) {
      boolean isExplanation =
          response.incarnation() == 0 && !timeline.stored().is(response.timeline());
      if (isFollowed || isExplanation) {
        return response.isAccepted() ? Verdict.ACCEPTED : Verdict.REFUSED;
      }
    }
    if (!isFollowed) {
      return Verdict.IGNORED;
    }
    // A repeated registration outlasts any refusal, except one for other values (I4).
    boolean hasOtherValues =
        response.configuration() != null && !response.configuration().equals(configuration);
    if (mustRegisterAgain() && (response.isAccepted() || !hasOtherValues)) {
      return response.incarnation() > protocol.incarnation() ? Verdict.RENEWED : Verdict.IGNORED;
    }
    if (response.incarnation() == 0) {
      throw new ReplacedProcessException(response.reason());
    }
    return Verdict.CONFIRMED;
  }

  /**
   * Returns whether this process is outside the view, and was registered by an earlier watchdog.
   */
  public boolean mustRegisterAgain() {
    long incarnation = protocol.incarnation();
    return incarnation != 0
        && protocol.role() != NodeRole.OBSERVER
        && incarnation < Ballot.base(register.id())
        && !protocol.view().names(protocol.self().nodeId(), incarnation);
  }
}
