package io.hotpair.engine.replica;

import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.protocol.View;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Hands the views that a node adopts from the sequencing thread, which never waits, to the one that
 * tells the embedding program. There are few, so the queue needs no bound.
 */
final class RoleChanges {
  private final RoleListener listener;
  private final Queue<Change> changes = new ConcurrentLinkedQueue<>();

  /** A view that was adopted, and this node's role in it. */
  record Change(NodeRole role, View view) {}

  /** For a listener; null if nobody wants to know. */
  RoleChanges(RoleListener listener) {
    this.listener = listener;
  }

  /** Who is to be told; null for nobody. */
  RoleListener listener() {
    return listener;
  }

  /** Sequencing thread. */
  void add(NodeRole role, View view) {
    if (listener != null) {
      changes.add(new Change(role, view));
    }
  }

  /** The next one; null if there is none. The telling thread. */
  Change poll() {
    return changes.poll();
  }
}
