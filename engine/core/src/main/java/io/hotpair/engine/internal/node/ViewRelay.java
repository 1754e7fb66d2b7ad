package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.NodeIds;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.function.BiConsumer;

/**
 * Passes a view on to a member that has missed it (W7): a watchdog that dies amid telling of a move
 * would else leave one node stopped and the other one unaware that it is primary. What is passed on
 * is what the watchdog would have said to that process, so it is as safe as a late message.
 */
final class ViewRelay {
  /** A watchdog that lives has told everybody long before. */
  static final long INTERVAL_NS = 10_000_000;

  private final KeptRegister register;
  private final BiConsumer<KeptView, Member> sender;
  private final long[] missedVersions = new long[NodeIds.MAX];
  private final long[] dueNs = new long[NodeIds.MAX];

  ViewRelay(KeptRegister register, BiConsumer<KeptView, Member> sender) {
    this.register = register;
    this.sender = sender;
  }

  /** A process says which version it has adopted. */
  void onHeartbeat(int nodeId, long incarnation, long version, long nowNs) {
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
