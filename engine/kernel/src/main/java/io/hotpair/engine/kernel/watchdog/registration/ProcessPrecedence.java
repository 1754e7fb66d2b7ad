package io.hotpair.engine.kernel.watchdog.registration;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Decides whose heartbeats the watchdog accepts when two processes have the same node id. If the
 * later process has locked the earlier process's directory, the earlier process is dead (I1). A
 * later process in a different directory can only have registered while the member was silent. Its
 * heartbeats are accepted only as long as the member stays silent.
 */
public final class ProcessPrecedence {
  private final Register register;

  public ProcessPrecedence(Register register) {
    this.register = register;
  }

  /**
   * Returns whether the watchdog accepts heartbeats from the given incarnation of a node. The
   * result depends on which of the node's processes sent the last accepted heartbeat.
   */
  public boolean counts(NodeWatch node, long incarnation, View view, long nowNs) {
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
   * Returns whether the register has no record of a process's directory. This happens if another
   * register assigned the incarnation, or if the registration was removed. Without that record, a
   * later process could not prove that this process is dead.
   */
  private boolean isUnknown(Member process) {
    ClusterMetadata metadata = register.metadata();
    boolean hasTakenOver = register.id() >>> Integer.SIZE != 0;
    return metadata.storage(process) == null
        && (hasTakenOver
            || process.incarnation()
                <= Math.max(
                    metadata.lastIncarnation(), metadata.latestIncarnation(process.nodeId())));
  }

  private boolean isElsewhere(int nodeId, long earlier, long later) {
    StorageIdentity served = register.metadata().storage(new Member(nodeId, earlier));
    StorageIdentity next = register.metadata().storage(new Member(nodeId, later));
    return served != null && next != null && !served.isSameDirectoryAs(next);
  }
}
