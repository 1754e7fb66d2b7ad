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
   * change concerns. {@code siteState} is null unless it changes.
   */
  record Grant(View next, GrantReason reason, int nodeId, Loss loss, @Nullable SiteState siteState)
      implements Verdict {
    Grant(View next, GrantReason reason, int nodeId) {
      this(next, reason, nodeId, Loss.NONE, null);
    }

    public boolean mayLose() {
      return loss == Loss.POSSIBLE;
    }
  }

  /** Whether the primary of a new view may lack committed records (R3, H2). */
  enum Loss {
    NONE,

    /**
     * The last primary has all committed records, and has fsynced them at its start (I7). It may
     * commit its whole journal before it starts an epoch. A further cold start must therefore not
     * prefer a former member's later epoch.
     */
    NONE_AS_THE_PRIMARY_RESUMES,

    POSSIBLE
  }

  /** The watchdog cannot safely issue any view. */
  record Block(Blocker blocker) implements Verdict {}
}
