package io.hotpair.engine.kernel.watchdog.status;

import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.ViewNumbers;
import io.hotpair.engine.kernel.model.WireVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Builds the operator messages for every {@link Reason} and {@link Remedy}. Each message gives the
 * state, the impact and the action to take.
 */
public final class BlockerTexts {
  private static final String NOT_SERVING = "The cluster is not serving.";
  private static final String NO_FAILOVER =
      "There is no failover, and restarted nodes cannot rejoin.";

  private BlockerTexts() {}

  /** Returns the full message for a blocker, beginning with its notice code. */
  public static String describe(Blocker blocker) {
    return blocker.reason().code() + ": " + explain(blocker);
  }

  /** Returns a reason's notice code, followed by a description of the problem. */
  public static String describe(Reason reason) {
    return reason.code() + ": " + finding(reason);
  }

  /** Returns the full message for a blocker, without its notice code. */
  public static String explain(Blocker blocker) {
    StringBuilder text = new StringBuilder(finding(blocker.reason()));
    text.append(' ').append(impact(blocker.reason()));
    blocker.remedies().forEach(remedy -> text.append(' ').append(action(remedy)));
    return text.toString();
  }

  private static String finding(Reason reason) {
    return reason.awaitedNodeIds().isEmpty() ? mismatch(reason) : absence(reason);
  }

  private static String absence(Reason reason) {
    String nodes = nodes(reason.awaitedNodeIds());
    if (reason instanceof Reason.FirstStartIncomplete) {
      return format(
          "This watchdog knows no earlier view, and is waiting for %s to start an EMPTY cluster.",
          nodes);
    }
    if (reason instanceof Reason.MembersMissing) {
      return format(
          "All members of the last view have stopped. The restart is waiting for %s, which may"
              + " have committed operations that no other node has.",
          nodes);
    }
    if (reason instanceof Reason.NodesUnresponsive) {
      return format("The next view is waiting for %s, which stopped responding.", nodes);
    }
    if (reason instanceof Reason.PromisesMissing) {
      return format(
          "No node reports an active watchdog. The takeover is waiting for %s, which may still be serving under"
              + " the previous watchdog.",
          nodes);
    }
    if (reason instanceof Reason.MembersUnlisted) {
      return format("The last view needs %s, which this watchdog's settings do not list.", nodes);
    }
    throw new AssertionError(reason);
  }

  private static String mismatch(Reason reason) {
    if (reason instanceof Reason.DirectoryRecreated lost) {
      return format(
          "Committed operations may be lost. The directory of node %d (%s) was emptied after the"
              + " node last served.",
          lost.nodeId(), label(lost.storage()));
    }
    if (reason instanceof Reason.DirectoryRolledBack lost) {
      return format(
          "Committed operations may be lost. The directory of node %d (%s) is an old copy: it has"
              + " view %s, but the node had stored view %s.",
          lost.nodeId(),
          label(lost.storage()),
          ViewNumbers.format(lost.version()),
          ViewNumbers.format(lost.expectedVersion()));
    }
    if (reason instanceof Reason.JournalTooShort lost) {
      return format(
          "Committed operations are missing. The newest journal is on node %d (%s) and ends at %s,"
              + " but node %d had committed up to %s.",
          lost.nodeId(),
          label(lost.storage()),
          position(lost.end()),
          lost.witnessId(),
          position(lost.committed()));
    }
    if (reason instanceof Reason.RegisterMissing) {
      return "The register is missing from hotpair.dir, and no node has answered. If the cluster"
          + " has run before, start the nodes and then the watchdog, which rebuilds the register"
          + " from them.";
    }
    if (reason instanceof Reason.NoStoredView) {
      return "The register has no view, and no running node has stored one to rebuild it from.";
    }
    if (reason instanceof Reason.RegisterMoved moved) {
      return format(
          "The register (view %s) was last used on another host or in another directory, so it may"
              + " be a copy.",
          ViewNumbers.format(moved.version()));
    }
    if (reason instanceof Reason.RegisterSuperseded) {
      return "A node has promised to follow another watchdog.";
    }
    if (reason instanceof Reason.TimelineConflict conflict) {
      return format(
          "This watchdog follows %s, but node %d is in %s, and neither has replaced the other.",
          conflict.own(), conflict.nodeId(), conflict.other());
    }
    if (reason instanceof Reason.RegisterBehind behind) {
      return format(
          "The register is out of date: it has view %s and epoch %s, but node %d has seen view %s"
              + " and epoch %s.",
          ViewNumbers.format(behind.view().version()),
          ViewNumbers.format(behind.view().epoch()),
          behind.nodeId(),
          ViewNumbers.format(behind.nodeVersion()),
          ViewNumbers.format(behind.nodeEpoch()));
    }
    if (reason instanceof Reason.JournalWithoutRegister journal) {
      return format(
          "The register is new, but node %d already has a journal up to %s.",
          journal.nodeId(), position(journal.end()));
    }
    if (reason instanceof Reason.WireUnsupported wire) {
      return format(
          "The cluster uses wire protocol version %d, but this watchdog's build supports %s.",
          wire.clusterVersion(), versions(wire.supported()));
    }
    throw new AssertionError(reason);
  }

  private static String impact(Reason reason) {
    if (reason instanceof Reason.FirstStartIncomplete) {
      // A lost register and an emptied node look exactly like a new cluster (W9).
      return "If the cluster has run before, a silent node may have the only copy of committed"
          + " operations, and they are LOST if you empty or replace it. Clients wait. Keep each node's"
          + " original directory. If this watchdog was started with --create for such a cluster, it"
          + " ignores the nodes that have data: stop it, and follow this code's runbook in"
          + " docs/notices.md.";
    }
    boolean isDown =
        reason instanceof Reason.MembersMissing
            || reason instanceof Reason.NodesUnresponsive
            || reason instanceof Reason.DirectoryRecreated
            || reason instanceof Reason.DirectoryRolledBack
            || reason instanceof Reason.JournalTooShort;
    if (reason instanceof Reason.RegisterSuperseded) {
      return "That watchdog is not active, and no node has reported a view. " + NO_FAILOVER;
    }
    if (reason instanceof Reason.TimelineConflict) {
      return "Neither side changes the other. A side serves only if it has its own active watchdog."
          + " If only this watchdog is left of its side, restart it with an empty hotpair.dir."
          + " Otherwise choose the history to keep, and pass its node as --node.";
    }
    return isDown ? NOT_SERVING : NO_FAILOVER;
  }

  private static String action(Remedy remedy) {
    if (remedy instanceof Remedy.StartNodes start) {
      return start(start.nodes());
    }
    if (remedy instanceof Remedy.RestoreDirectory restore) {
      return format("Restore the newest directory of node %d, and restart it.", restore.nodeId());
    }
    if (remedy instanceof Remedy.RestoreRegister) {
      return "If the cluster's newest register still exists, run the watchdog with that"
          + " hotpair.dir.";
    }
    if (remedy instanceof Remedy.ListNodes list) {
      return format("Add %s to hotpair.nodes, and restart this watchdog.", nodes(list.nodeIds()));
    }
    if (remedy instanceof Remedy.InstallBuild build) {
      return format(
          "Restart this watchdog with a build that supports version %d.", build.wireVersion());
    }
    if (remedy instanceof Remedy.CreateRegister) {
      return "Only for a cluster that has never run, because a silent node may have data: start the watchdog with an empty"
          + " hotpair.dir and --create (hotpair.register.create). Then restart any running node, and any standby watchdog"
          + " with an empty hotpair.dir.";
    }
    if (remedy instanceof Remedy.AcceptRegister) {
      return "If the register has moved and its previous watchdog is stopped, run 'hotpair accept'"
          + " on the watchdog's host.";
    }
    if (remedy instanceof Remedy.AcceptDirectories accept) {
      return format(
          "If the data of %s has moved, and nothing runs at the old location, run 'hotpair accept'"
              + " on the watchdog's host. With a backup, all operations committed after it are LOST.",
          nodes(AwaitedNode.ids(accept.nodes())));
    }
    if (remedy instanceof Remedy.PromoteInactiveSite promote) {
      return format(
          "Node %d is in the inactive site. Start it if it is down, and then run 'hotpair promote' on"
              + " the watchdog's host. The plan names the last surviving record, and any later operation"
              + " is LOST. Do not restart this watchdog before that.",
          promote.nodeId());
    }
    if (remedy instanceof Remedy.ForcePromotion) {
      return "As a last resort, which can LOSE committed operations, run 'hotpair promote' on the"
          + " watchdog's host.";
    }
    throw new AssertionError(remedy);
  }

  private static String start(List<AwaitedNode> nodes) {
    List<String> sentences = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    for (AwaitedNode node : nodes) {
      if (node.found() != null) {
        sentences.add(
            format(
                "Node %d last served as %s, but is running as %s: restart it in its original"
                    + " directory, with its volume mounted.",
                node.nodeId(), label(node.served()), label(node.found())));
      } else {
        String last = node.served() == null ? "" : ", which last ran as " + label(node.served());
        silent.add("node " + node.nodeId() + last);
      }
    }
    if (!silent.isEmpty()) {
      sentences.add("Start " + String.join(" and ", silent) + ".");
      sentences.add("If a node is running already, check its network and its disk.");
    }
    return String.join(" ", sentences);
  }

  static String nodes(List<Integer> nodeIds) {
    String ids = nodeIds.stream().map(String::valueOf).collect(Collectors.joining(", "));
    return (nodeIds.size() == 1 ? "node " : "nodes ") + ids;
  }

  static String label(StorageIdentity storage) {
    return storage == null ? "a process in an unknown directory" : storage.label();
  }

  static String position(Position position) {
    return "epoch " + ViewNumbers.format(position.epoch()) + ", sequence " + position.sequence();
  }

  static String versions(WireVersions wire) {
    return wire.oldest() == wire.newest()
        ? "version " + wire.newest()
        : "versions " + wire.oldest() + " to " + wire.newest();
  }

  static String format(String template, Object... values) {
    return String.format(Locale.ROOT, template, values);
  }
}
