package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.RegistrationRequest;
import io.hotpair.engine.internal.protocol.identity.StoredView;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.protocol.View;

/**
 * Generates ballots for takeovers. Each ballot is higher than every ballot, view version, epoch and
 * incarnation that this watchdog has seen (W1).
 */
final class Ballots {
  private final Register register;
  private long highestBallot;
  private long highestNumber;

  Ballots(Register register) {
    this.register = register;
  }

  void observe(NodeReport report) {
    highestBallot = Math.max(highestBallot, report.registerId());
    observe(report.incarnation(), report.version(), Math.max(report.epoch(), report.lastEpoch()));
  }

  void observe(RegistrationRequest request) {
    highestBallot = Math.max(highestBallot, request.registerId());
    observe(request.incarnation(), request.ownVersion(), request.journal().epoch());
  }

  void observe(Promise promise) {
    StoredView stored = promise.kept();
    highestBallot = Math.max(highestBallot, Math.max(promise.registerId(), stored.registerId()));
    observe(promise.request().incarnation(), stored.view().version(), stored.view().epoch());
  }

  private void observe(long incarnation, long version, long epoch) {
    highestNumber = Math.max(Math.max(highestNumber, incarnation), Math.max(version, epoch));
  }

  /**
   * Returns whether a node has reported a higher ballot than the ballot of this watchdog's
   * register.
   */
  boolean isRegisterSuperseded() {
    return highestBallot > register.id();
  }

  /** Returns a new ballot. It becomes the register's id if the takeover succeeds. */
  long draw() {
    View own = register.read();
    observe(register.metadata().lastIncarnation(), own.version(), own.epoch());
    return Ballot.above(Math.max(highestBallot, register.id()), highestNumber, register.draw());
  }
}
