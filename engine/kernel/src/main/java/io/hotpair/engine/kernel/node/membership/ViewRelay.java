package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.function.BiConsumer;

/**
 * Relays a view to a member that has missed it (W7). If the watchdog died while announcing a
 * switchover, the old primary could otherwise stop without the new primary ever starting. The
 * relayed view is exactly what the watchdog would have sent, so it is as safe as a delayed message.
 */
public final class ViewRelay {
  /**
   * How long a member may lack the current view before this node relays the view to it. A running
   * watchdog reaches all members much sooner.
   */
  static final long INTERVAL_NS = 10_000_000;

  private final StoredRegister register;
  private final BiConsumer<StoredView, Member> sender;
  private final long[] missedVersions = new long[NodeIds.MAX];
  private final long[] dueNs = new long[NodeIds.MAX];

  public ViewRelay(StoredRegister register, BiConsumer<StoredView, Member> sender) {
    this.register = register;
    this.sender = sender;
  }

  /**
   * Handles the view version in a peer's heartbeat, and relays the current view if the peer stays
   * behind.
   */
  public void onHeartbeat(int nodeId, long incarnation, long version, long nowNs) {
    View view = register.kept().view();
    if (version >= view.version() || !view.names(nodeId, incarnation)) {
      return;
    }
    if (missedVersions[nodeId] != view.version()) {
      missedVersions[nodeId] = view.version();
      dueNs[nodeId] = nowNs + INTERVAL_NS;
    } else if (nowNs - dueNs[nodeId] >= 0) {
      dueNs[nodeId] = nowNs + INTERVAL_NS;
      sender.accept(register.kept(), new Member(nodeId, incarnation));
    }
  }
}
