package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.adapter.RepairAdapter;
import io.hotpair.engine.kernel.node.membership.RepairProbe;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.SimulatedCrash;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.StreamType;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.message.ControlAdapter;
import io.hotpair.transport.message.FrameReceiver;

/**
 * Simulates corruption of one node's fsynced data, and the repair of that data (B3). This class
 * replaces {@code StorageRepair} when the node starts. The production {@link RepairProbe} decides
 * whether a repair is possible.
 */
final class SimRepair {
  private static final long SEARCH_NS = 200_000_000;
  private static final int POLL_LIMIT = 64;

  private final SimRun sim;
  private final SimNode node;

  /** The directory that the node's previous process asked to have repaired, or null. */
  private SimDisk requested;

  private boolean isFatal;
  private boolean isRefusingToStart;
  private Search search;

  private record Search(SimDisk disk, RepairProbe probe, FrameReceiver receiver, long endNs) {}

  SimRepair(SimRun sim, SimNode node) {
    this.sim = sim;
    this.node = node;
  }

  /** Corrupts a record, an output or the only snapshot, unless another node is corrupt already. */
  void corrupt(SimRandom random) {
    if (sim.processes().stream().anyMatch(process -> process.disk().isCorrupt())) {
      return;
    }
    SimDisk disk = node.disk();
    SimDisk log = random.happens(0.3) ? disk.outputs() : disk;
    if (disk.first() > 1 && random.happens(0.2)) {
      disk.corruptSnapshot();
      sim.event(node.name(), "has a corrupt snapshot");
    } else if (log.forced() >= log.first()) {
      long sequence = log.first() + random.below((int) (log.forced() - log.first() + 1));
      log.corrupt(sequence, random.happens(0.5));
      sim.event(node.name(), "has a corrupt " + (log == disk ? "record #" : "output #"), sequence);
    }
  }

  /** Records that the running process has stopped for repair. */
  void request(boolean cannotRun) {
    requested = node.disk();
    isFatal = cannotRun;
  }

  /**
   * Performs one step of the repair check that precedes a node's start. Returns whether the node
   * may open its files now.
   */
  boolean mayStart() {
    SimDisk disk = node.disk();
    if (requested != disk && !disk.isUnopenable()) {
      search = null;
      return true;
    }
    if (search == null || search.disk() != disk) {
      begin(disk);
    }
    FrameReceiver receiver = search.receiver();
    for (StreamType stream : new StreamType[] {StreamType.CONTROL, StreamType.ACKS}) {
      sim.network()
          .poll(
              node.endpoint(),
              stream,
              POLL_LIMIT,
              sim.nowNs(),
              frame -> receiver.receive(frame.clusterId(), frame.buffer()));
    }
    RepairProbe.Finding finding = search.probe().finding();
    if (finding == RepairProbe.Finding.NONE && sim.nowNs() < search.endNs()) {
      return false;
    }
    boolean canRun = !disk.isUnopenable() && !isFatal;
    search = null;
    requested = null;
    if (finding == RepairProbe.Finding.PEER_SERVES
        || sim.injector().injects(InjectedBug.REPAIR_WITHOUT_A_SERVING_PEER)) {
      setAside(disk);
      return true;
    }
    sim.event(node.name(), "finds no peer to repair from");
    restoreIfOnlyCopy();
    isRefusingToStart = !canRun;
    return canRun;
  }

  /** Returns whether the node's last launch ended with STORAGE_CORRUPT, and the next one would. */
  boolean isRefusingToStart() {
    return isRefusingToStart && node.disk().isCorrupt();
  }

  private void begin(SimDisk disk) {
    sim.network().restart(node.endpoint(), sim.nowNs());
    ClusterId cluster = new ClusterId((other, source) -> {});
    RepairProbe probe =
        new RepairProbe(node.id(), disk.registerId(), disk.ownVersion(), disk.kept().view());
    if (disk.clusterId() != ClusterId.UNKNOWN) {
      cluster.set(disk.clusterId());
    }
    FrameReceiver receiver =
        FrameReceiver.of(new ControlAdapter(new RepairAdapter(probe), sim.rejections(), cluster));
    search = new Search(disk, probe, receiver, sim.nowNs() + SEARCH_NS);
  }

  private void setAside(SimDisk disk) {
    long committed = Math.min(sim.history().committed(), disk.last());
    boolean isElsewhere =
        sim.processes().stream()
            .flatMap(process -> process.past().disks().stream())
            .anyMatch(other -> other != disk && other.last() >= committed);
    if (!isElsewhere) {
      throw new Violation(
          "repair-keeps-a-copy", node.name() + " sets aside the only copy of record " + committed);
    }
    sim.event(node.name(), "sets its corrupt files aside");
    sim.count("repairs from the peer");
    disk.setAside();
    isRefusingToStart = false;
  }

  /**
   * Simulates an operator who restores a corrupt file from a backup. The operator does so only if
   * no other member is serving, because the progress guarantee (L1) does not cover corruption of
   * the only copy. If another member is serving, the node must repair itself.
   */
  void restoreIfOnlyCopy() {
    if (sim.faults().isHealed() && !isAnotherMemberServing()) {
      sim.event("operator", "restores the corrupt file of " + node.name());
      node.disk().undoCorruption();
      if (node.isUp()) {
        throw new SimulatedCrash(false); // the node must restart to read the restored file
      }
    }
  }

  private boolean isAnotherMemberServing() {
    View view = sim.watchdog().view();
    for (Member member : view.members()) {
      SimNode other = sim.processOf(member);
      if (other != node && other.isUp() && other.incarnation() == member.incarnation()) {
        return true;
      }
    }
    return false;
  }
}
