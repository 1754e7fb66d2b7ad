package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.node.FollowedRegister;
import io.hotpair.engine.internal.node.KeptRegister;
import io.hotpair.engine.internal.node.ReplacedProcessException;
import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.EpochTable;

/**
 * Asks to be let in until it is, and keeps in the directory whom the node follows and the last view
 * that it adopted, as the registration and the membership agent of a production node do.
 */
final class EntryTask implements KeptRegister.Store {
  private static final long ASK_INTERVAL_NS = 5_000_000;
  private static final long SPEAKS_INTERVAL_NS = 15_000_000;

  private final World world;
  private final SimNode node;
  private final Claim claim;
  private final FollowedRegister register;
  private final SimKept directory;
  private final KeptRegister kept;
  private final long startedNs;
  private long dueNs = Long.MIN_VALUE;
  private long speaksDueNs = Long.MIN_VALUE;
  private long knownTo;

  EntryTask(World world, SimNode node, long processId) {
    this.world = world;
    this.node = node;
    SimDisk disk = node.disk();
    register = new FollowedRegister(disk.registerId());
    directory = disk.kept();
    kept = new KeptRegister(register, this, directory.view(), directory.newcomer());
    startedNs = node.monotonicNs();
    EpochTable epochs = node.journal().epochs();
    claim =
        new Claim(
            node.id(),
            processId,
            world.nowNs(),
            0,
            0,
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
    Sabotage sabotage = world.sabotage();
    SimDisk disk = node.disk();
    int host = disk.host().number();
    boolean isBootTold = !sabotage.breaks(Break.FORGET_THAT_A_HOST_LOST_ITS_POWER);
    String boot = "boot-" + host + "-" + (isBootTold ? disk.host().bootId() : 0);
    String label = node.name() + " on host " + host;
    if (sabotage.breaks(Break.TAKE_ANY_DIRECTORY_FOR_THE_ONE_THAT_SERVED)) {
      return new Home("anywhere", boot, "anywhere", 0, 0, 0, true, label);
    }
    return new Home(
        "machine-" + host,
        boot,
        "address-" + host,
        host,
        disk.lockFile(),
        disk.volumeId(),
        false,
        label);
  }

  @Override
  public void write(KeptView view, Member asked) {
    directory.write(
        view, world.sabotage().breaks(Break.FORGET_WHO_IS_BEING_ADMITTED) ? null : asked);
  }

  @Override
  public void force() {
    if (!isForced()) {
      directory.force();
    }
  }

  @Override
  public boolean isForced() {
    return directory.isForced()
        || world.sabotage().breaks(Break.FORGET_TO_FORCE_WHAT_THE_REGISTER_HAS);
  }

  /** Whether a view of a register is to be listened to. */
  boolean hears(long registerId) {
    return register.hears(registerId);
  }

  KeptRegister kept() {
    return kept;
  }

  /** A watchdog that may have to decide asks. */
  void onAsked(Message.Asked asked) {
    if (!node.isObserver()) {
      if (!register.hears(asked.registerId()) && world.sabotage().breaks(Break.FORGET_A_PROMISE)) {
        register.onStored(register.wanted());
      }
      long silentNs = node.protocol().watchdogSilentNs(node.monotonicNs());
      Promise promise =
          kept.promise(now(node.incarnation()), Math.min(silentNs, node.monotonicNs() - startedNs));
      node.output().tellWatchdog(new Message.Promised(promise));
      node.output().speaks(new Message.Speaks(asked.speakerId(), 0, asked.wire()));
    }
  }

  private Claim now(long given) {
    return claim.as(given).following(claim.clusterId(), register.id());
  }

  /** Another watchdog decides than the one that let this process in, and it is no member. */
  private boolean isToAskAnew() {
    return node.incarnation() != 0
        && !node.isObserver()
        && node.incarnation() < Ballot.base(register.id())
        && !node.protocol().view().names(node.id(), node.incarnation());
  }

  void onWelcome(Message.Welcomed welcomed) {
    boolean isOwn =
        welcomed.processId() == claim.processId()
            && welcomed.answer().registerId() >= register.id();
    if (isOwn && node.incarnation() != 0 && !isToAskAnew()) {
      if (!welcomed.answer().isLetIn()) {
        throw new ReplacedProcessException(welcomed.answer().reason());
      }
      knownTo = welcomed.answer().registerId();
    }
    boolean isNews =
        isOwn
            && (node.incarnation() == 0 || isToAskAnew())
            && welcomed.answer().incarnation() > node.incarnation()
            && welcomed.answer().isLetIn();
    if (isNews) {
      long registerId = welcomed.answer().registerId();
      node.disk().keep(registerId, node.disk().ownVersion());
      register.onStored(registerId);
      knownTo = registerId;
      node.letIn(welcomed.answer().incarnation());
    }
  }

  void onDuty(long nowNs, boolean isStoring) {
    if (node.incarnation() != 0 && nowNs >= speaksDueNs) {
      speaksDueNs = nowNs + SPEAKS_INTERVAL_NS;
      node.output().speaks(new Message.Speaks(node.id(), node.incarnation(), claim.wire()));
    }
    if (knownTo != register.id() || !node.protocol().isWatchedMember(nowNs)) {
      if (nowNs >= dueNs) {
        dueNs = nowNs + ASK_INTERVAL_NS;
        long given = isToAskAnew() ? 0 : node.incarnation();
        node.output().tellWatchdog(new Message.Claimed(now(given)));
      }
    }
    if (isStoring && (node.incarnation() != 0 || register.wanted() != register.id())) {
      kept.flush();
      long version = Math.max(node.disk().ownVersion(), node.protocol().view().version());
      boolean isForgotten = world.sabotage().breaks(Break.FORGET_A_PROMISE);
      node.disk().keep(isForgotten ? node.disk().registerId() : register.wanted(), version);
      register.onStored(register.wanted());
    }
  }

  /** The register that the node follows. */
  long registerId() {
    return register.id();
  }
}
