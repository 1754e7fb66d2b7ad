package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.GrantReason;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of evaluating the failover rules against the latest heartbeats. */
public sealed interface Verdict {
  Verdict KEEP = new Keep();

  /** The view stays as it is. */
  record Keep() implements Verdict {}

  /**
   * The view must change, but the watchdog needs another heartbeat from the awaited members before
   * it can choose the new view.
   */
  record Pending(List<Member> awaited) implements Verdict {}

  /**
   * The watchdog should issue the view {@code next}. {@code nodeId} identifies the node that the
   * change concerns. {@code mayLose} means that the new primary may lack committed records (R3).
   * {@code siteState} is null unless it changes.
   */
  record Grant(
      View next, GrantReason reason, int nodeId, boolean mayLose, @Nullable SiteState siteState)
      implements Verdict {
    Grant(View next, GrantReason reason, int nodeId) {
      this(next, reason, nodeId, false, null);
    }
  }

  /** The watchdog cannot safely issue any view. */
  record Block(Blocker blocker) implements Verdict {}
}
