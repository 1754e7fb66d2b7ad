package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.ClusterMetadata;
import io.hotpair.engine.internal.protocol.identity.StorageIdentity;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Decides whose heartbeats count when a node has two processes. A later process that has locked the
 * earlier one's directory proves it dead (I1). A later process in another directory was registered
 * while the member was silent: it counts only as long as the member stays silent.
 */
final class ProcessPrecedence {
  private final Register register;

  ProcessPrecedence(Register register) {
    this.register = register;
  }

  /**
   * Returns whether a process's heartbeats count, given which of the node's processes sent the last
   * heartbeat.
   */
  boolean counts(NodeWatch node, long incarnation, View view, long nowNs) {
    long present = node.report().incarnation();
    if (incarnation == present && view.names(node.nodeId(), incarnation)) {
      return true; // The common case, which allocates nothing.
    }
    Member needed = FormerMembers.neededAs(node.nodeId(), view, register.former());
    long member = needed == null ? 0 : needed.incarnation();
    if (incarnation != member && isUnknown(new Member(node.nodeId(), incarnation))) {
      return false; // It counts once its claim has arrived.
    }
    if (incarnation == present || present == 0) {
      return true;
    }
    if (incarnation < present) {
      return incarnation == member && isElsewhere(node.nodeId(), incarnation, present);
    }
    boolean isMemberHere = present == member && node.isAlive(present, nowNs);
    return !isMemberHere || !isElsewhere(node.nodeId(), present, incarnation);
  }

  /**
   * Whether a process's directory is unknown, so that no successor could prove it dead. Another
   * register issued its incarnation, or its registration was evicted.
   */
  private boolean isUnknown(Member process) {
    ClusterMetadata metadata = register.metadata();
    boolean hasTakenOver = register.id() >>> Integer.SIZE != 0;
    return metadata.storage(process) == null
        && (hasTakenOver || process.incarnation() < metadata.latestIncarnation(process.nodeId()));
  }

  private boolean isElsewhere(int nodeId, long earlier, long later) {
    StorageIdentity served = register.metadata().storage(new Member(nodeId, earlier));
    StorageIdentity next = register.metadata().storage(new Member(nodeId, later));
    return served != null && next != null && !served.isSameDirectoryAs(next);
  }
}
