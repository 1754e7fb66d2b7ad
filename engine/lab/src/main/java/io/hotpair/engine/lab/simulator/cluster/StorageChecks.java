package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.SkipTable;

/** The invariants of a node's snapshots and output log. */
final class StorageChecks {
  private StorageChecks() {}

  /** Checks that another directory has the committed records that a node is about to set aside. */
  static void beforeRepair(SimRun sim, SimNode node) {
    SimDisk disk = node.disk();
    long committed = Math.min(sim.history().committed(), disk.last());
    boolean isElsewhere =
        sim.processes().stream()
            .flatMap(process -> process.past().disks().stream())
            .anyMatch(other -> other != disk && other.last() >= committed);
    if (!isElsewhere) {
      throw new Violation(
          "repair-keeps-a-copy", node.name() + " sets aside the only copy of record " + committed);
    }
  }

  /** Checks that a node that has left its history has kept nothing but shared records (R6). */
  static void onTruncated(SimRun sim, SimNode node, long sharedTo) {
    SimDisk disk = node.disk();
    SimDisk log = disk.outputs();
    boolean hasMore =
        disk.last() > sharedTo
            || disk.snapshots().stream().anyMatch(each -> each.sequence() > disk.last())
            || (log.last() >= log.first() && log.output(log.last()).madeBy() > disk.last());
    if (hasMore) {
      throw new Violation(
          "shared-history-is-kept", node.name() + " keeps files from after record " + sharedTo);
    }
    if (sharedTo > 0 && disk.last() == sharedTo) {
      sim.reach(Situation.SHARED_HISTORY_KEPT);
    }
  }

  /** Checks that each snapshot of a new primary is of its journal's history (J1). */
  static void onSequencing(SimNode node) {
    EpochTable epochs = node.journal().epochs();
    for (SnapshotStore.Entry snapshot : node.disk().snapshots()) {
      if (snapshot.sequence() > epochs.lastSequence()
          || epochs.epochOf(snapshot.sequence()) != snapshot.epoch()) {
        throw new Violation(
            "snapshots-are-history", node.name() + " serves with the snapshot " + snapshot.path());
      }
    }
  }

  /** Checks that the log has the output of a new record that the node has just applied (O4). */
  static void onPublished(SimNode node, long position) {
    SimDisk log = node.disk().outputs();
    if (position < log.first() || position > log.last()) {
      throw new Violation(
          "outputs-are-logged",
          node.name()
              + " has published output "
              + position
              + ", but has "
              + log.first()
              + " to "
              + log.last());
    }
  }

  /** Checks that a node prunes no output that a link's target has yet to store (K2). */
  static void beforePruning(SimRun sim, SimNode node, long upTo) {
    if (!node.isObserver()) {
      sim.outgoingLink().ifPresent(link -> link.checks().beforePruning(node, upTo));
    }
  }

  /** Checks what a node has stored, in a cluster that has recovered. */
  static void atEnd(SimRun sim, SimNode node) {
    SiteChecks.atEnd(sim, node);
    checkSkips(sim, node);
    checkOutputs(sim, node);
  }

  /** Checks that a node could replay its journal, because it has a member's skips (R4, S7). */
  private static void checkSkips(SimRun sim, SimNode node) {
    SimNode member = sim.processOf(sim.watchdog().view().members().get(0));
    for (SkipTable.Skip skip : member.journal().skips().within(node.journal().epochs()).rows()) {
      if (skip.sequence() >= node.disk().first()
          && skip.sequence() <= node.pipeline().applied()
          && !node.journal().skips().contains(skip.epoch(), skip.sequence(), skip.call())) {
        throw new Violation("skips-keep-their-effect", node.name() + " has not stored " + skip);
      }
    }
  }

  /** Checks every output that a node would serve, because subscribers read only some of them. */
  private static void checkOutputs(SimRun sim, SimNode node) {
    if (!sim.parameters().deployment().hasOutputs()) {
      return;
    }
    SimDisk log = node.disk().outputs();
    long end = node.pipeline().outputs().published();
    if (end > log.last()) {
      onPublished(node, end);
    }
    sim.history().onLogStart(node.name(), Math.min(log.first(), end + 1));
    for (long position = log.first(); position <= end; position++) {
      OutputRecord output = log.output(position);
      sim.history()
          .onOutput(
              node.name(),
              output.stream(),
              output.number(),
              output.madeBy(),
              output.buffer().getLong(output.offset()));
    }
  }
}
