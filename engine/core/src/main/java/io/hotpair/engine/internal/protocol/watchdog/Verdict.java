package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/** What the rules of the active watchdog conclude from the current heartbeats. */
sealed interface Verdict {
  Verdict KEEP = new Keep();

  /** The view stays as it is. */
  record Keep() implements Verdict {}

  /** A view change is due, but needs another heartbeat from these members first. */
  record Pending(List<Member> awaited) implements Verdict {}

  /** The next view, and the node that the change is about. */
  record Grant(View next, GrantReason reason, int nodeId) implements Verdict {}

  /** No view is safe. */
  record Block(Blocker blocker) implements Verdict {}
}
