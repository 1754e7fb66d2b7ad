package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.adapter.MembershipKeeper;
import io.hotpair.engine.internal.node.KeptRegister;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.EpochTable;

/** One process's access to the MEMBERSHIP and VIEW files of a simulated directory. */
final class SimDirectory implements MembershipKeeper.Store, KeptRegister.Store {
  private final World world;
  private final SimNode node;
  private final SimDisk disk;
  private final Sabotage sabotage;
  private long registerId;

  SimDirectory(World world, SimNode node) {
    this.world = world;
    this.node = node;
    disk = node.disk();
    sabotage = world.sabotage();
    registerId = disk.registerId();
  }

  /** Increments the directory's open count, and returns the identity of the process. */
  Claim open(long processId) {
    EpochTable epochs = node.journal().epochs();
    return new Claim(
        node.id(),
        processId,
        node.monotonicNs(),
        0,
        disk.clusterId(),
        disk.registerId(),
        disk.open(),
        disk.ownVersion(),
        new Position(epochs.lastEpoch(), epochs.lastSequence()),
        world.swarm().terms(),
        world.builds().start(node.endpoint()),
        home(),
        node.isObserver());
  }

  private Home home() {
    int host = disk.host().number();
    boolean isBootKnown = !sabotage.breaks(Break.FORGET_THAT_A_HOST_LOST_ITS_POWER);
    String boot = "boot-" + host + "-" + (isBootKnown ? disk.host().bootId() : 0);
    String label = node.name() + " on host " + host;
    if (sabotage.breaks(Break.TAKE_ANY_DIRECTORY_FOR_THE_ONE_THAT_SERVED)) {
      return new Home("anywhere", boot, "anywhere", 0, 0, 0, true, label);
    }
    return disk.home(boot, label);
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
    boolean isForgotten = sabotage.breaks(Break.FORGET_A_PROMISE) && disk.registerId() != 0;
    disk.keep(clusterId, isForgotten ? disk.registerId() : nextRegisterId, version);
    registerId = nextRegisterId;
  }

  @Override
  public long forced() {
    return disk.forced();
  }

  @Override
  public void write(KeptView view, Member asked) {
    disk.kept().write(view, sabotage.breaks(Break.FORGET_WHO_IS_BEING_ADMITTED) ? null : asked);
  }

  @Override
  public void force() {
    if (!isForced()) {
      disk.kept().force();
    }
  }

  @Override
  public boolean isForced() {
    return disk.kept().isForced() || sabotage.breaks(Break.FORGET_TO_FORCE_WHAT_THE_REGISTER_HAS);
  }
}
