package io.hotpair.engine.kernel.watchdog.status;

import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * The reason why a watchdog is blocked. {@link BlockerTexts} builds the message for each reason.
 */
public sealed interface Reason {
  /** Returns the stable notice code, by which an operator finds the runbook. */
  String code();

  /**
   * Returns the nodes that would unblock the watchdog by restarting. The list is empty if
   * restarting nodes is not enough.
   */
  default List<Integer> awaitedNodeIds() {
    return List.of();
  }

  /**
   * Returns the remedies other than starting the awaited nodes. They apply if starting those nodes
   * is impossible or does not help.
   */
  List<Remedy> otherRemedies();

  /** The first view of a new cluster needs every configured node (P9). */
  record FirstStartIncomplete(List<Integer> awaitedNodeIds) implements Reason {
    @Override
    public String code() {
      return "FIRST_START_INCOMPLETE";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of();
    }
  }

  /**
   * A cold start needs members that have not yet restarted in their original directories (P9, I1).
   */
  record MembersMissing(List<Integer> awaitedNodeIds) implements Reason {
    @Override
    public String code() {
      return "MEMBERS_MISSING";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.ForcePromotion());
    }
  }

  /** The next view needs nodes that were running, but have stopped responding. */
  record NodesUnresponsive(List<Integer> awaitedNodeIds) implements Reason {
    @Override
    public String code() {
      return "NODES_UNRESPONSIVE";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.ForcePromotion());
    }
  }

  /**
   * A standby watchdog cannot take over, because a member or a joining node has not promised to
   * accept its ballot (W3).
   */
  record PromisesMissing(List<Integer> awaitedNodeIds) implements Reason {
    @Override
    public String code() {
      return "PROMISES_MISSING";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.ForcePromotion());
    }
  }

  /** The last view needs nodes that this watchdog's settings do not list. */
  record MembersUnlisted(List<Integer> awaitedNodeIds) implements Reason {
    @Override
    public String code() {
      return "MEMBERS_UNLISTED";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.ListNodes(awaitedNodeIds));
    }
  }

  /** The directory of the most advanced node was emptied after the node last served (I2). */
  record DirectoryRecreated(int nodeId, StorageIdentity storage) implements Reason {
    @Override
    public String code() {
      return "DIRECTORY_RECREATED";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.RestoreDirectory(nodeId), new Remedy.ForcePromotion());
    }
  }

  /**
   * The most advanced node's directory contains an older view than that node had stored before, so
   * the directory is an old copy (I2).
   */
  record DirectoryRolledBack(
      int nodeId, StorageIdentity storage, long version, long expectedVersion) implements Reason {
    @Override
    public String code() {
      return "DIRECTORY_ROLLED_BACK";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.RestoreDirectory(nodeId), new Remedy.ForcePromotion());
    }
  }

  /** The newest journal ends before a position that a node once reported as committed (I2). */
  record JournalTooShort(
      int nodeId,
      StorageIdentity storage,
      Position end,
      int witnessId,
      Position committed,
      boolean isWitnessInactive)
      implements Reason {
    @Override
    public String code() {
      return "JOURNAL_TOO_SHORT";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return isWitnessInactive
          ? List.of(new Remedy.PromoteInactiveSite(witnessId))
          : List.of(new Remedy.RestoreDirectory(witnessId), new Remedy.ForcePromotion());
    }
  }

  /** The register is empty, and no node has answered. */
  record RegisterMissing() implements Reason {
    @Override
    public String code() {
      return "REGISTER_MISSING";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.CreateRegister());
    }
  }

  /**
   * The register has no view, and no running node has a stored view from which the register could
   * be rebuilt.
   */
  record NoStoredView() implements Reason {
    @Override
    public String code() {
      return "NO_STORED_VIEW";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.RestoreRegister(), new Remedy.ForcePromotion());
    }
  }

  /** The register was opened on another host or in another directory, and may be a copy (I8). */
  record RegisterMoved(long version) implements Reason {
    @Override
    public String code() {
      return "REGISTER_MOVED";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(version == 0 ? new Remedy.CreateRegister() : new Remedy.AcceptRegister());
    }
  }

  /** A node has promised to follow a higher ballot than this register's (W2). */
  record RegisterSuperseded() implements Reason {
    @Override
    public String code() {
      return "REGISTER_SUPERSEDED";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.ForcePromotion());
    }
  }

  /** Neither this watchdog's timeline nor a node's is known to have replaced the other (R2). */
  record TimelineConflict(Timeline own, int nodeId, Timeline other) implements Reason {
    @Override
    public String code() {
      return "TIMELINE_CONFLICT";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.ForcePromotion());
    }
  }

  /** A node has seen a later view or epoch than the register's view. */
  record RegisterBehind(View view, int nodeId, long nodeVersion, long nodeEpoch) implements Reason {
    @Override
    public String code() {
      return "REGISTER_BEHIND";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.RestoreRegister(), new Remedy.ForcePromotion());
    }
  }

  /** The register is new, but a node already has a journal. */
  record JournalWithoutRegister(int nodeId, Position end) implements Reason {
    @Override
    public String code() {
      return "JOURNAL_WITHOUT_REGISTER";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.RestoreRegister(), new Remedy.ForcePromotion());
    }
  }

  /** This watchdog's build does not support the cluster's wire protocol version (I4). */
  record WireUnsupported(WireVersions supported, int clusterVersion) implements Reason {
    @Override
    public String code() {
      return "WIRE_UNSUPPORTED";
    }

    @Override
    public List<Remedy> otherRemedies() {
      return List.of(new Remedy.InstallBuild(clusterVersion));
    }
  }
}
