package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.ViewNumbers;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.kernel.watchdog.views.NextView;
import io.hotpair.engine.service.HistoryLoss.Cause;

/**
 * Records what only an operator knows about lost history: that all directories were rolled back,
 * and that a loss has been noticed (H2). Used on the watchdog's thread.
 *
 * <p>Each plan changes nothing. The methods throw {@link IllegalStateException} on a standby
 * watchdog, and {@link SpentDecisionException} if the decision does not apply, or the view has
 * changed since the plan (I5).
 */
public final class LossActions {
  private final Register register;
  private final ObservedCluster cluster;
  private final Roles roles;

  LossActions(Register register, ObservedCluster cluster, Roles roles) {
    this.register = register;
    this.cluster = cluster;
    this.roles = roles;
  }

  public String planRollback(long nowNs) {
    if (!roles.isActive() && register.isMoved()) {
      throw new SpentDecisionException(
          "this watchdog has noticed that its directory is a copy. Start the nodes, and run 'hotpair accept', which reports the loss."
              + " If the cluster serves without that, repeat this command");
    }
    requireActive();
    if (roles.view().get().version() == 0) {
      throw new SpentDecisionException("this cluster has never served, so nothing was rolled back");
    }
    if (register.metadata().loss().isDeclared()) {
      throw new SpentDecisionException(
          "a rollback or a restore is declared already. Start the nodes");
    }
    String effect =
        cluster.nodes().isPrimaryAlive(roles.view().get(), nowNs)
            ? "The cluster is serving already, so the service learns of the loss only now, and takes all"
                + " records so far as kept. Check what clients have sent since the restart."
            : "The service learns of the loss before the first operation. Start the nodes afterwards, and any other watchdog only once they serve.";
    if (register.metadata().loss().isUnconfirmed()) {
      effect += " This also confirms the power failure that LOSS_UNCONFIRMED reports.";
    }
    return "All operations that were committed after the directories were copied are LOST. "
        + effect;
  }

  /** The loss begins with the next epoch, which a serving primary gets at its next heartbeat. */
  public void declareRollback(long version, long nowNs) {
    planRollback(nowNs);
    requireCurrent(version);
    ClusterMetadata metadata = register.metadata();
    register.keep(metadata.with(metadata.loss().declared(Cause.ROLLBACK)));
  }

  public String planConfirmation() {
    requireActive();
    if (!register.metadata().loss().isUnconfirmed()) {
      throw new SpentDecisionException("no loss is unconfirmed");
    }
    return "Operations that were acknowledged from memory before epoch "
        + ViewNumbers.format(register.metadata().loss().epoch())
        + " may be LOST. Confirm this once you have reconciled them with the clients. No data changes.";
  }

  /** Issues a view, so that the nodes store the confirmation too. */
  public void confirm(long version, long nowNs) {
    planConfirmation();
    requireCurrent(version);
    roles.active().grantOnRequest(NextView::lossConfirmed, nowNs);
  }

  private void requireActive() {
    if (!roles.isActive()) {
      throw new IllegalStateException(OperatorTexts.NOT_ACTIVE);
    }
  }

  private void requireCurrent(long version) {
    if (!roles.view().isCurrent(version)) {
      throw new SpentDecisionException(OperatorTexts.otherVersion(version, roles.view().get()));
    }
  }
}
