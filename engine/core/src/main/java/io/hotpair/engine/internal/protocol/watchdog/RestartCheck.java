package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.LastSeen;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.protocol.identity.StorageIdentity;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import java.util.List;

/**
 * Checks that a restarted node has the directory that served (I1), that the directory has lost
 * nothing (I2), and whether the host has rebooted (I7).
 */
final class RestartCheck {
  private final Register register;

  RestartCheck(Register register) {
    this.register = register;
  }

  /** Whether a later process of a member's node runs in the member's directory. */
  boolean isBack(Member member, NodeWatch node) {
    if (!node.isGone(member)) {
      return false;
    }
    StorageIdentity served = register.metadata().storage(member);
    StorageIdentity present = presentStorage(node);
    return served == null || (present != null && served.isSameDirectoryAs(present));
  }

  /** Whether a member is back without a reboot, so that even its unsynced records survived. */
  boolean hasLostNothing(Member member, NodeWatch node) {
    StorageIdentity served = register.metadata().storage(member);
    return isBack(member, node)
        && served != null
        && served.isSameBoot(presentStorage(node))
        && findLoss(node, List.of(node)) == null;
  }

  /**
   * Evidence that the chosen node's directory was emptied or restored from an old copy, or null.
   *
   * @param witnesses the nodes whose recorded commit positions the journal must reach.
   */
  Reason findLoss(NodeWatch chosen, List<NodeWatch> witnesses) {
    int nodeId = chosen.nodeId();
    StorageIdentity storage = presentStorage(chosen);
    if (isRecreated(chosen)) {
      return new Reason.DirectoryRecreated(nodeId, storage);
    }
    long expectedVersion = register.lastSeen(nodeId).ownVersion();
    if (chosen.report().ownVersion() < expectedVersion) {
      return new Reason.DirectoryRolledBack(
          nodeId, storage, chosen.report().ownVersion(), expectedVersion);
    }
    Position end = chosen.report().journal();
    for (NodeWatch witness : witnesses) {
      Position committed = mustHaveSurvived(witness);
      if (end.compareTo(committed) < 0) {
        return new Reason.JournalTooShort(nodeId, storage, end, witness.nodeId(), committed);
      }
    }
    return null;
  }

  /** An emptied directory has a new volume id, although its lock file may have the same inode. */
  private boolean isRecreated(NodeWatch node) {
    Member needed = FormerMembers.neededAs(node.nodeId(), register.read(), register.former());
    StorageIdentity served = needed == null ? null : register.metadata().storage(needed);
    StorageIdentity present = presentStorage(node);
    return served != null && present != null && served.volumeId() != present.volumeId();
  }

  /** Everything committed survives a restart, but only what was fsynced survives a reboot. */
  private Position mustHaveSurvived(NodeWatch node) {
    LastSeen seen = register.lastSeen(node.nodeId());
    StorageIdentity present = presentStorage(node);
    boolean isSameBoot =
        present != null && !present.bootId().isEmpty() && present.bootId().equals(seen.bootId());
    return isSameBoot && seen.committed().compareTo(seen.forced()) > 0
        ? seen.committed()
        : seen.forced();
  }

  private StorageIdentity presentStorage(NodeWatch node) {
    return register.metadata().storage(new Member(node.nodeId(), node.report().incarnation()));
  }
}
