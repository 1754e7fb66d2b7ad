package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.watchdog.status.GrantReason;
import io.hotpair.engine.kernel.watchdog.takeover.AcceptanceRule;
import io.hotpair.engine.kernel.watchdog.views.Verdict;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.HistoryLoss.Cause;

/** Decides what a new view records about lost history (H1, H2). */
final class LossRule {
  private LossRule() {}

  /** Returns the metadata to store with the next view. */
  static ClusterMetadata after(
      ClusterMetadata metadata,
      View current,
      View next,
      Verdict.Grant grant,
      boolean startsTimeline) {
    LastLoss loss = metadata.loss();
    if (startsTimeline) {
      boolean isKept = grant.reason() == GrantReason.HISTORY_KEPT;
      return AcceptanceRule.start(
          metadata, next, isKept ? Cause.FORCED_PROMOTION : Cause.ACCEPTED_MOVE);
    }
    if (grant.mayLose() || (loss.isDeclared() && next.epoch() != current.epoch())) {
      return metadata.with(loss.then(next.epoch(), Cause.POWER_FAILURE));
    }
    return grant.reason() == GrantReason.LOSS_CONFIRMED
        ? metadata.with(loss.confirmed())
        : metadata;
  }
}
