package io.hotpair.engine.kernel.watchdog.takeover;

import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Lets a standby watchdog detect an active watchdog that still sends views but no longer performs
 * failovers. For example, the active watchdog may receive no messages, or may keep restarting
 * before its timeouts expire. The symptom is a failed member that stays in the view for too long,
 * although another member is alive (L1).
 */
public final class OverdueFailover {
  private final NodeTable nodes;
  private final long timeoutNs;
  private long version;
  private long dueSinceNs;

  public OverdueFailover(NodeTable nodes, long timeoutNs, long nowNs) {
    this.nodes = nodes;
    this.timeoutNs = timeoutNs;
    dueSinceNs = nowNs;
  }

  public void onTick(View view, long nowNs) {
    if (view.version() != version || !isFailoverDue(view, nowNs)) {
      version = view.version();
      dueSinceNs = nowNs;
    }
  }

  public boolean isOverdue(long nowNs) {
    return nowNs - dueSinceNs >= timeoutNs;
  }

  private boolean isFailoverDue(View view, long nowNs) {
    boolean hasFailed = false;
    boolean hasSurvivor = false;
    for (int i = 0; i < view.members().size(); i++) {
      Member member = view.members().get(i);
      NodeWatch node = nodes.get(member.nodeId());
      boolean isFailed = node.deadAtNs(member) != NodeWatch.NEVER;
      hasFailed |= isFailed;
      hasSurvivor |= !isFailed && node.isAlive(member.incarnation(), nowNs);
    }
    return hasFailed && hasSurvivor;
  }
}
