package io.hotpair.engine.kernel.watchdog.takeover;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.protocol.View;

/**
 * Generates ballots for takeovers. Each ballot is higher than every ballot, view version, epoch and
 * incarnation that this watchdog has seen (W1).
 */
public final class Ballots {
  private final Register register;
  private long highestBallot;
  private long highestNumber;

  public Ballots(Register register) {
    this.register = register;
  }

  public void observe(NodeReport report) {
    highestBallot = Math.max(highestBallot, report.registerId());
    observe(report.incarnation(), report.version(), Math.max(report.epoch(), report.lastEpoch()));
  }

  public void observe(RegistrationRequest request) {
    highestBallot = Math.max(highestBallot, request.registerId());
    observe(request.incarnation(), request.ownVersion(), request.journal().epoch());
  }

  public void observe(Promise promise) {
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
  public boolean isRegisterSuperseded() {
    return highestBallot > register.id();
  }

  /** Returns a new ballot. It becomes the register's id if the takeover succeeds. */
  public long draw() {
    View own = register.read();
    observe(register.metadata().lastIncarnation(), own.version(), own.epoch());
    return Ballot.above(Math.max(highestBallot, register.id()), highestNumber, register.draw());
  }
}
