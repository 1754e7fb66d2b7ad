package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.registration.FormerMembers;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import java.util.List;

/**
 * Checks a restarted node before a cold start. It verifies that the node is in its original
 * directory (I1), and that the directory has lost no data (I2). It also detects whether the host
 * has rebooted (I7).
 */
public final class RestartCheck {
  private final Register register;

  public RestartCheck(Register register) {
    this.register = register;
  }

  /** Returns whether a member's node has restarted in the member's original directory. */
  boolean isBack(Member member, NodeWatch node) {
    if (!node.isGone(member)) {
      return false;
    }
    StorageIdentity served = register.metadata().storage(member);
    StorageIdentity present = presentStorage(node);
    return served == null || (present != null && served.isSameDirectoryAs(present));
  }

  /**
   * Returns whether a member has restarted with all of its records, including those that were not
   * fsynced. This requires the original directory, and no reboot of the host.
   */
  boolean hasLostNothing(Member member, NodeTable nodes) {
    NodeWatch node = nodes.get(member.nodeId());
    return isBackWithoutReboot(member, node)
        && findLoss(node, List.of(node)) == null
        && findOldCopy(member, nodes) == null;
  }

  private boolean isBackWithoutReboot(Member member, NodeWatch node) {
    StorageIdentity served = register.metadata().storage(member);
    return isBack(member, node) && served != null && served.isSameBoot(presentStorage(node));
  }

  /**
   * Returns whether a member has restarted with all that it had acknowledged, whatever happened to
   * its host (H2). A copy of its directory has the same mark, so the directory must be beyond
   * doubt.
   */
  boolean isComplete(Member member, NodeTable nodes) {
    NodeWatch node = nodes.get(member.nodeId());
    StorageIdentity served = register.metadata().storage(member);
    return node.report().vouchesFor(member)
        && served != null
        && !served.isAccepted()
        && isBack(member, node)
        && findLoss(node, List.of(node)) == null
        && findOldCopy(member, nodes) == null;
  }

  /**
   * Checks that a member of the last view has what any node has committed since the last loss,
   * unless its host has rebooted. If it had just rejoined, its own recorded position is as old as
   * its absence.
   */
  Reason findOldCopy(Member member, NodeTable nodes) {
    NodeWatch node = nodes.get(member.nodeId());
    if (!isBackWithoutReboot(member, node)) {
      return null;
    }
    Position end = node.report().journal();
    for (NodeWatch witness : nodes.all()) {
      Position committed = lastSeen(witness).committed();
      if (committed.epoch() >= register.metadata().loss().epoch() && end.compareTo(committed) < 0) {
        return new Reason.JournalTooShort(
            member.nodeId(), presentStorage(node), end, member.nodeId(), committed, false);
      }
    }
    return null;
  }

  /**
   * Checks whether the chosen node's directory was emptied or restored from an old copy.
   *
   * @param witnesses the nodes whose recorded commit positions the chosen node's journal must
   *     reach.
   * @return the evidence of data loss, or null if there is none.
   */
  Reason findLoss(NodeWatch chosen, List<NodeWatch> witnesses) {
    int nodeId = chosen.nodeId();
    StorageIdentity storage = presentStorage(chosen);
    if (isRecreated(chosen)) {
      return new Reason.DirectoryRecreated(nodeId, storage);
    }
    long expectedVersion = lastSeen(chosen).ownVersion();
    if (chosen.report().ownVersion() < expectedVersion) {
      return new Reason.DirectoryRolledBack(
          nodeId, storage, chosen.report().ownVersion(), expectedVersion);
    }
    Position end = chosen.report().journal();
    for (NodeWatch witness : witnesses) {
      Position committed = mustHaveSurvived(witness);
      if (end.compareTo(committed) < 0) {
        return new Reason.JournalTooShort(nodeId, storage, end, witness.nodeId(), committed, false);
      }
    }
    return null;
  }

  /**
   * Checks whether a node of the inactive site has reported committed records that the chosen node
   * lacks, as after a power failure in the active site. Only an operator may give them up (X2).
   */
  Reason findLossAgainstInactive(NodeWatch chosen, NodeTable nodes) {
    Position end = chosen.report().journal();
    for (NodeWatch node : nodes.all()) {
      Position committed = node.highestCommitted(chosen.report().timeline());
      if (node.isInactive() && end.compareTo(committed) < 0) {
        return new Reason.JournalTooShort(
            chosen.nodeId(), presentStorage(chosen), end, node.nodeId(), committed, true);
      }
    }
    return null;
  }

  /**
   * Returns whether the node's directory was emptied after the node last served. An emptied
   * directory has a new volume id, although its lock file may have the same inode.
   */
  private boolean isRecreated(NodeWatch node) {
    Member needed = FormerMembers.neededAs(node.nodeId(), register.read(), register.former());
    StorageIdentity served = needed == null ? null : register.metadata().storage(needed);
    StorageIdentity present = presentStorage(node);
    return served != null && present != null && served.volumeId() != present.volumeId();
  }

  /**
   * Returns the last recorded position that a restarted node must still have. After a process
   * restart, this is the node's commit position. After a reboot, it is the last committed position
   * that was fsynced.
   */
  private Position mustHaveSurvived(NodeWatch node) {
    LastSeen seen = lastSeen(node);
    StorageIdentity present = presentStorage(node);
    boolean isSameBoot = present != null && seen.isSameBoot(present);
    return isSameBoot && seen.committed().compareTo(seen.forced()) > 0
        ? seen.committed()
        : seen.forced();
  }

  private StorageIdentity presentStorage(NodeWatch node) {
    return register.metadata().storage(new Member(node.nodeId(), node.report().incarnation()));
  }

  private LastSeen lastSeen(NodeWatch node) {
    return register.lastSeen(node.nodeId()).in(register.metadata().timeline());
  }
}
