package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.adapter.MembershipKeeper;
import io.hotpair.engine.kernel.model.NodeDetails;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.transport.frame.ClusterId;
import java.util.List;

/** One process's access to the MEMBERSHIP and VIEW files of a simulated directory. */
final class SimDirectory implements MembershipKeeper.Store, StoredRegister.Store {
  private final SimRun sim;
  private final SimNode node;
  private final SimDisk disk;
  private final BugInjector injector;
  private long registerId;

  /** The content of MEMBERSHIP that is being fsynced, or null. */
  private Membership pending;

  private record Membership(long clusterId, long registerId, long version) {
    /**
     * In production, a lock makes a second writer wait, and then build on the first one's values. A
     * simulated thread cannot wait for one that is further down the stack.
     */
    Membership after(Membership earlier) {
      return new Membership(
          clusterId == ClusterId.UNKNOWN ? earlier.clusterId : clusterId,
          Math.max(registerId, earlier.registerId),
          Math.max(version, earlier.version));
    }
  }

  SimDirectory(SimRun sim, SimNode node) {
    this.sim = sim;
    this.node = node;
    disk = node.disk();
    injector = sim.injector();
    registerId = disk.registerId();
  }

  /**
   * Increments the count of how often the directory was opened, and returns the registration
   * request that identifies the process.
   */
  RegistrationRequest open(long processId) {
    EpochTable epochs = node.journal().epochs();
    return new RegistrationRequest(
        node.id(),
        processId,
        node.monotonicNs(),
        0,
        disk.clusterId(),
        disk.registerId(),
        disk.open(),
        disk.ownVersion(),
        new Position(epochs.lastEpoch(), epochs.lastSequence()),
        node.configuration(),
        sim.builds().start(node.endpoint()),
        storage(),
        node.isObserver(),
        Timeline.ROOT,
        NodeDetails.NONE);
  }

  private StorageIdentity storage() {
    int host = disk.host().number();
    boolean isBootKnown = !injector.injects(InjectedBug.FORGET_THAT_A_HOST_LOST_ITS_POWER);
    String boot = "boot-" + host + "-" + (isBootKnown ? disk.host().bootId() : 0);
    String label = node.name() + " on host " + host;
    if (injector.injects(InjectedBug.TAKE_ANY_DIRECTORY_FOR_THE_ONE_THAT_SERVED)) {
      return new StorageIdentity("anywhere", boot, "anywhere", 0, 0, 0, true, label);
    }
    return disk.storage(boot, sim.parameters().deployment().isVolumeSingle(), label);
  }

  @Override
  public long clusterId() {
    return disk.clusterId();
  }

  @Override
  public long registerId() {
    return registerId;
  }

  @Override
  public long version() {
    return disk.ownVersion();
  }

  @Override
  public void keep(long clusterId, long nextRegisterId, long version) {
    Membership next = new Membership(clusterId, nextRegisterId, version);
    if (next.equals(new Membership(clusterId(), registerId, version()))) {
      return;
    }
    pending = pending == null ? next : next.after(pending);
    node.points().awaitFsync();
    if (pending != null) {
      boolean isForgotten =
          injector.injects(InjectedBug.FORGET_A_PROMISE) && disk.registerId() != 0;
      registerId = pending.registerId();
      disk.keep(
          pending.clusterId(), isForgotten ? disk.registerId() : registerId, pending.version());
      pending = null;
    }
  }

  @Override
  public List<Long> complete() {
    boolean isAlways = injector.injects(InjectedBug.TAKE_EVERY_PROCESS_FOR_COMPLETE);
    return isAlways ? node.past().earlierIncarnations() : disk.complete();
  }

  @Override
  public void keepComplete(List<Long> incarnations) {
    node.points().awaitFsync();
    disk.keepComplete(incarnations);
  }

  @Override
  public void write(StoredView view, Member asked) {
    disk.kept()
        .write(view, injector.injects(InjectedBug.FORGET_WHO_IS_BEING_ADMITTED) ? null : asked);
  }

  @Override
  public void force() {
    if (!isForced()) {
      disk.kept().force(node.points());
    }
  }

  @Override
  public boolean isForced() {
    return disk.kept().isForced()
        || injector.injects(InjectedBug.FORGET_TO_FORCE_WHAT_THE_REGISTER_HAS);
  }
}
