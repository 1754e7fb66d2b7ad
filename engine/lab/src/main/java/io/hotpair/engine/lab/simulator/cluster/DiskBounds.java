package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.internal.snapshot.SnapshotSchedule;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.storage.OutputLimits;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.StorageParameters;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks that one launch keeps its disk within the bound that the run's settings imply, in every
 * role (L3, X3). The journal has at most one snapshot interval after the newest snapshot, and at
 * most one segment and the records for a joining replica before the oldest retained one.
 *
 * <p>A background thread can lag for any time, so the sum is no fixed number. Each part is
 * therefore checked when its thread has had its turns. A role that never prunes then shows after a
 * single interval.
 */
final class DiskBounds {
  /** Longer than the intervals at which the storage tasks look for work. */
  private static final long SAMPLE_NS = 10_000_000;

  /** The number of samples in a row at which an idle thread may leave its work undone. */
  private static final int PATIENCE = 4;

  /** A joining replica puts its catch-up first, for this many intervals. */
  private static final int JOINING_FACTOR = 2;

  /** Covers three snapshots that are set aside, rejected ones, a catch-up, and the small files. */
  private static final int OTHER_FILES = 24;

  private final SimRun sim;
  private final SimNode node;
  private final SimDisk disk;
  private final SnapshotSettings settings;
  private long bytesAtSnapshot;
  private long snapshotNs;
  private boolean isRetentionDue;
  private long nextSampleNs;
  private int overdueSamples;
  private long nextOutputSampleNs;

  /** The last output at the time when the log was first seen above its limit, or 0. */
  private long excessSince;

  private int excessSamples;

  DiskBounds(SimRun sim, SimNode node) {
    this.sim = sim;
    this.node = node;
    disk = node.disk();
    settings = sim.parameters().storage().snapshots();
  }

  /** A register has two slots of a fixed size, which are made for these numbers. */
  static void onRegisterWrite(SimRun sim, View view, List<Member> former, ClusterMetadata kept) {
    if (view.members().size() + former.size() > sim.parameters().nodes()
        || kept.registrations().size() > ClusterMetadata.MAX_REGISTRATIONS) {
      throw new Violation(
          "disks-are-bounded", "a register has " + view + ", " + former + " and " + kept);
    }
  }

  /** Starts an interval. A launch, or a snapshot from the primary, counts like a snapshot. */
  void onNewestSnapshot(long appendedBytes) {
    bytesAtSnapshot = appendedBytes;
    snapshotNs = node.localNs();
    overdueSamples = 0;
  }

  void onSnapshotStored(long appendedBytes) {
    onNewestSnapshot(appendedBytes);
    isRetentionDue = true;
    if (node.protocol().isInactive()) {
      sim.reach(Situation.SNAPSHOT_OF_INACTIVE_NODE);
    } else if (node.protocol().role() == NodeRole.CATCHING_UP) {
      sim.reach(Situation.SNAPSHOT_OF_JOINER);
    }
  }

  /** Call this after each turn of the snapshot thread, while nothing keeps it from its work. */
  void afterSnapshotTurn(boolean wasIdle, long appendedBytes, ProofChecks proofs) {
    if (isRetentionDue && proofs.isLastSnapshotCurrent()) {
      checkRetention();
    }
    isRetentionDue = false;
    if (wasIdle && sim.nowNs() >= nextSampleNs) {
      nextSampleNs = sim.nowNs() + SAMPLE_NS;
      List<SnapshotStore.Entry> snapshots = snapshots();
      checkOtherFiles(snapshots.size());
      long newest = snapshots.isEmpty() ? 0 : snapshots.get(0).sequence();
      boolean isOverdue = isSnapshotDue(newest, appendedBytes) && !proofs.isOpen();
      overdueSamples = isOverdue ? overdueSamples + 1 : 0;
      if (overdueSamples > PATIENCE) {
        fail("takes no snapshot after record " + newest + ", and has " + disk.last() + " records");
      }
    }
  }

  private List<SnapshotStore.Entry> snapshots() {
    return disk.snapshots().stream().filter(it -> it.sequence() <= disk.last()).toList();
  }

  private boolean isSnapshotDue(long newest, long appendedBytes) {
    SnapshotSchedule schedule = settings.schedule();
    // A snapshot ends at a record that has a digest.
    long records = node.pipeline().applied() - newest - schedule.digestInterval();
    long elapsedNs = SimStorage.CLOCK_RATE * (node.localNs() - snapshotNs);
    return records > 0
        && (exceeds(records, schedule.operations())
            || exceeds(appendedBytes - bytesAtSnapshot, schedule.bytes())
            || exceeds(elapsedNs, schedule.intervalNs()));
  }

  private boolean exceeds(long value, long interval) {
    int factor =
        switch (node.protocol().role()) {
          case HOT, OBSERVER, INACTIVE -> 1;
          case CATCHING_UP -> JOINING_FACTOR;
          case PRIMARY -> settings.primaryFactor();
          case RECOVERING -> 0; // its journal does not grow
        };
    return interval * factor > 0 && value > interval * factor;
  }

  private void checkRetention() {
    List<SnapshotStore.Entry> snapshots = snapshots();
    if (settings.policy() == RetentionPolicy.SPACE) {
      // The oldest of them need not be far from the journal's start.
      long most = settings.keep() + sim.capacities().get(Capacity.HISTORY_SNAPSHOTS).value() + 1;
      if (snapshots.size() > most) {
        fail("keeps " + snapshots.size() + " snapshots instead of at most " + most);
      }
    } else if (snapshots.size() > settings.keep()) {
      fail("keeps " + snapshots.size() + " snapshots instead of " + settings.keep());
    } else if (snapshots.size() == settings.keep() && settings.policy() != RetentionPolicy.KEEP) {
      long needed =
          Math.min(
              snapshots.get(settings.keep() - 1).sequence() + 1,
              Math.min(node.pipeline().advancingFrom(), disk.last() - settings.holdRecords()));
      if (disk.laterSegments().floor(needed) != null) {
        fail("keeps the records from " + disk.first() + ", and needs those from " + needed);
      }
    }
  }

  private void checkOtherFiles(int snapshots) {
    List<Path> files = disk.files().all();
    if (files.size() - snapshots > OTHER_FILES
        || files.stream().anyMatch(it -> it.getFileName().toString().startsWith(".tmp-s"))) {
      fail("leaves files behind: " + files);
    }
  }

  /** Call this after each turn of the output thread, while no link holds outputs back. */
  void afterOutputTurn() {
    OutputLimits limits = sim.parameters().storage().outputs();
    if (sim.nowNs() < nextOutputSampleNs || !StorageParameters.isLimit(limits.maxBytes())) {
      return;
    }
    nextOutputSampleNs = sim.nowNs() + SAMPLE_NS;
    SimDisk log = disk.outputs();
    // The last two segments stay, and so do the outputs that the replay has not reached.
    boolean isOver =
        log.laterSegments().size() >= 2
            && log.laterSegments().first() - 1 <= node.pipeline().outputs().published()
            && log.length(log.first(), log.last()) > limits.maxBytes()
            && (!limits.isHistory() || mustGiveWay(log));
    if (!isOver || excessSince < log.first() || excessSince > log.last()) {
      excessSince = isOver ? log.last() : 0;
      excessSamples = 0;
    } else if (log.length(excessSince + 1, log.last()) > limits.segmentBytes()
        && ++excessSamples > PATIENCE) {
      fail("keeps " + log.length(log.first(), log.last()) + " bytes of outputs, " + limits);
    }
  }

  /** Outputs that share a budget go only after the older records, and keep their minimum (E3). */
  private boolean mustGiveWay(SimDisk log) {
    long end = log.laterSegments().first() - 1;
    return RetentionChecks.isEnough(sim, log.length(end + 1, log.last()))
        && (settings.policy() != RetentionPolicy.SPACE || log.output(end).madeBy() < disk.first());
  }

  private void fail(String excess) {
    NodeRole role = node.protocol().role();
    sim.fail(new Violation("disks-are-bounded", node.name() + " (" + role + ") " + excess));
  }
}
