package io.hotpair.engine.simulation;

import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.adapter.AdapterParts;
import io.hotpair.engine.internal.adapter.MembershipKeeper;
import io.hotpair.engine.internal.adapter.NodeAdapters;
import io.hotpair.engine.internal.adapter.TransportPeerOutput;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.node.Durability;
import io.hotpair.engine.internal.node.KeptRegister;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.NodeClocks;
import io.hotpair.engine.internal.node.NodeSettings;
import io.hotpair.engine.internal.node.OtherHistoryException;
import io.hotpair.engine.internal.node.ReplacedProcessException;
import io.hotpair.engine.internal.node.ReplicaProtocol;
import io.hotpair.engine.internal.output.LateFeeds;
import io.hotpair.engine.internal.output.LinkHolds;
import io.hotpair.engine.internal.repair.RepairNeededException;
import io.hotpair.engine.internal.repair.RepairTrigger;
import io.hotpair.engine.internal.snapshot.SnapshotDepot;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalException;
import io.hotpair.transport.ClusterId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A node process that is restarted many times. Its disk persists, and each start creates a new
 * production pipeline. One step corresponds to one duty cycle of a production node. {@link
 * World#startAnother} creates a second process with the same node id.
 */
final class SimNode {
  private static final int CONTROL_LIMIT = 32;
  private static final int RECORD_LIMIT = 64;
  private static final int INGRESS_LIMIT = 32;
  private static final long SEARCH_STEP_NS = 2_000_000;
  private static final long REPAIR_SILENCE_NS = 30_000_000;
  private static final long REPAIR_DELAY_NS = 90_000_000;

  /**
   * The mean number of steps before an observer crashes. {@link FaultPlan} does not target
   * observers.
   */
  private static final int OBSERVERS_LIFE = 5_000;

  private final World world;
  private final int id;
  private final int endpoint;
  private final String name;
  private final Chance chance;
  private final NodePast past = new NodePast();
  private final List<SimDisk> usedDisks = new ArrayList<>();
  private final StepPoints points = new StepPoints();
  private final SimRepair repair;
  private SimDisk disk;
  private int build = SimService.FIRST_BUILD;
  private boolean isUp;
  private long nextNs;
  private SimClock clock;
  private HostClocks clocks;
  private Station station;
  private Journal journal;
  private Journal outputLog;
  private RepairTrigger repairTrigger;
  private Node pipeline;
  private SimStreams streams;
  private MembershipKeeper keeper;
  private NodeAdapters adapters;
  private SnapshotTask snapshots;
  private LateFeeds late;
  private boolean isApplyingLate;
  private boolean isServiceFailing;
  private Hang hang = Hang.NOTHING;

  /** The thread that is blocked permanently, even after a restart, while the duty cycle runs. */
  enum Hang {
    NOTHING,
    BACKGROUND_WRITES,
    SERVICE
  }

  SimNode(World world, int id, int endpoint, SimDisk disk, Chance chance) {
    this.world = world;
    this.id = id;
    this.endpoint = endpoint;
    this.disk = disk;
    repair = new SimRepair(world, this);
    this.chance = chance;
    usedDisks.add(disk);
    name = "node-" + id + (endpoint == id ? "" : "'" + endpoint);
  }

  /**
   * Restarts the process with another directory, which may be on another host. The previous
   * directory is fsynced, as it would be on unmounting.
   */
  void restartOn(SimDisk other) {
    if (isUp) {
      crash(false, chance.about(world.swarm().meanDownNs()));
    }
    disk.force();
    disk = other;
    if (!hasUsed(other)) {
      usedDisks.add(other);
    }
  }

  /** Returns the directories in which this process has run. */
  List<SimDisk> usedDisks() {
    return usedDisks;
  }

  boolean hasUsed(SimDisk directory) {
    return usedDisks.contains(directory);
  }

  void step() {
    if (!isUp) {
      if (repair.mayStart()) {
        start();
      } else {
        nextNs = world.nowNs() + chance.about(SEARCH_STEP_NS);
      }
      return;
    }
    points.beginStep();
    try {
      work();
    } catch (SimulatedCrash crash) {
      world.checks().afterStep(this);
      crash(crash.isPowerLoss(), chance.about(world.swarm().meanDownNs()));
      return;
    } catch (ReplacedProcessException e) {
      world.event(name, "was replaced");
      crash(false, chance.about(world.swarm().stepNs()));
      return;
    } catch (OtherHistoryException e) {
      world.event(name, "discards its diverged history");
      crash(false, chance.about(world.swarm().stepNs()));
      disk.giveUp();
      return;
    } catch (RepairNeededException e) {
      stopForRepair(false);
      return;
    } catch (JournalException e) {
      if (e.isCorruption()) {
        stopForRepair(true);
        return;
      }
      world.checks().afterStep(this);
      world.event(name, "stops: a disk write failed");
      crash(false, chance.about(world.swarm().meanDownNs()));
      return;
    } catch (Violation e) {
      throw e;
    } catch (RuntimeException e) {
      if (!isTooOld(e)) {
        throw new Violation("no-node-fails", name + " failed: " + e, e);
      }
      world.checks().afterStep(this);
      world.event(name, "stops: its build is too old");
      upgrade();
      return;
    }
    world.checks().afterStep(this);
    nextNs = localNs() + chance.about(world.swarm().stepNs());
  }

  private void stopForRepair(boolean isFatal) {
    world.checks().afterStep(this);
    world.event(name, "stops for repair");
    crash(false, chance.about(world.swarm().stepNs()));
    repair.request(isFatal);
  }

  /** Corrupts some of the data that this node has fsynced. */
  void corrupt(Chance ofFault) {
    repair.corrupt(ofFault);
  }

  private RuntimeException corruption() {
    return journal.corruption() != null ? journal.corruption() : outputLog.corruption();
  }

  private void start() {
    past.onStart(disk.last());
    clock = disk.host().newClock(chance);
    points.disarm();
    points.beginStep();
    station = world.network().join(endpoint);
    world.network().restart(endpoint, world.nowNs());
    Sabotage sabotage = world.sabotage();
    boolean isFoundForced = !sabotage.breaks(Break.FORGET_TO_FORCE_WHAT_WAS_FOUND);
    journal = new SimJournal(disk, points, isFoundForced, () -> sabotage.force(this));
    TransportPeerOutput output = new TransportPeerOutput(id, () -> {});
    snapshots =
        world.swarm().has(Fault.SNAPSHOT) ? new SnapshotTask(world, this, chance.split()) : null;
    SimSnapshot found = snapshots == null ? null : snapshots.found(journal);
    if (found != null && found.rules().service() > build) {
      build = found.rules().service(); // The older build would refuse to start from this snapshot.
    }
    clocks = new HostClocks(id, this::wallNs, this::monotonicNs);
    pipeline =
        new Node(
            new NodeSettings(
                id, world.swarm().protocolSettings(), world.swarm().pipelineSettings()),
            journal,
            snapshots == null ? SnapshotDepot.NONE : snapshots,
            newService(),
            output,
            new NodeTrace(world, this, snapshots),
            new NodeClocks(clocks, this::monotonicNs));
    if (isObserver()) {
      pipeline.observe();
    }
    int nodes = sabotage.breaks(Break.RAISE_RULES_WHILE_A_NODE_IS_AWAY) ? 0 : world.swarm().nodes();
    pipeline.protocol().peers().expect(IntStream.range(0, nodes).boxed().toList());
    late = new LateFeeds(() -> {}, why -> world.event(name, why));
    SimDisk log = disk.outputs();
    outputLog = new SimJournal(log, points, true, log::force);
    repairTrigger =
        new RepairTrigger(protocol(), this::corruption, REPAIR_SILENCE_NS, REPAIR_DELAY_NS);
    pipeline.keepOutputs(outputLog, late, LinkHolds.NONE);
    if (world.source() != null && !isObserver()) {
      pipeline.linkTo(SimSource.NAME, world.source().newStream());
    }
    if (found != null) {
      pipeline.startFrom(found);
    }
    connect(output);
    isUp = true;
    world.checks().onStart(this);
    world.event(name, "starts, journal from # to #", disk.first(), disk.last());
    nextNs = localNs() + chance.about(world.swarm().stepNs());
  }

  private void connect(TransportPeerOutput output) {
    disk.leaveClusterIfUnused();
    SimDirectory directory = new SimDirectory(world, this);
    keeper = new MembershipKeeper(directory, pipeline);
    SimKept found = disk.kept();
    pipeline.keep(new KeptRegister(keeper.register(), directory, found.view(), found.newcomer()));
    ClusterId cluster = new ClusterId((other, source) -> {});
    AdapterLog log = new AdapterLog((event, values) -> {}, new Notices());
    adapters =
        new NodeAdapters(
            world.swarm().adapterSettings(),
            directory.open(chance.anyLong()),
            new AdapterParts(
                pipeline, journal, keeper, output, cluster, clocks, this::monotonicNs, log),
            (primaryId, sequence) -> {}); // NodeTrace has failed the run by then
    streams = new SimStreams(world, this, cluster, adapters.handlers());
    output.open(streams, pipeline.protocol());
  }

  ReplicatedService newService() {
    SimService own =
        new SimService(
            build,
            (operation, hash) -> {
              if (isServiceFailing) {
                throw new SimulatedCrash(false);
              }
              if (SimService.isLongAnswer(operation.buffer(), operation.offset())
                  && world.sabotage().breaks(Break.STOP_AT_A_LONG_ANSWER)) {
                throw new IllegalStateException("the answer is too long");
              }
              world.history().onApplied(name, operation, hash, SimClock.trueNs(localNs()));
            },
            world.swarm().snapshots().padding());
    return world.guest().isThere()
        ? new GuestService(
            own, world.guest(), (sequence, hash) -> world.history().onGuest(name, sequence, hash))
        : own;
  }

  private void work() {
    try {
      dutyCycle();
    } finally {
      noteIncarnation();
    }
  }

  private void dutyCycle() {
    world.sabotage().beforeStep(this);
    if (isObserver() && !world.faults().isHealed() && chance.below(OBSERVERS_LIFE) == 0) {
      throw new SimulatedCrash(chance.happens(0.2));
    }
    poll(StreamType.CONTROL, CONTROL_LIMIT);
    poll(StreamType.ACKS, CONTROL_LIMIT);
    poll(StreamType.CATCH_UP, RECORD_LIMIT);
    poll(StreamType.RECORDS, RECORD_LIMIT);
    pipeline.onDuty(monotonicNs());
    apply();
    streams.receiveClients(adapters.isReceivingClients(monotonicNs()));
    pipeline.pollIngress(limit -> poll(StreamType.INGRESS, limit), INGRESS_LIMIT);
    pipeline.onDuty(monotonicNs());
    adapters.registration().onDuty(streams.control(), monotonicNs());
    if (adapters.registration().isPassed()) {
      adapters.heartbeats().onDuty(streams.control(), monotonicNs());
    }
    if (chance.happens(0.2) && hang != Hang.BACKGROUND_WRITES) {
      keeper.flush();
    }
    apply();
    if (chance.happens((double) world.swarm().stepNs() / world.swarm().writeBackNs())) {
      disk.writeBack();
    }
    if (chance.happens(0.2)) {
      late.work();
    }
    if (snapshots != null) {
      snapshots.onDuty();
    }
    if (corruption() != null) {
      repair.restoreIfOnlyCopy();
    }
    repairTrigger.onDuty(monotonicNs());
  }

  /** Records for the checks that the watchdog has registered this process. */
  private void noteIncarnation() {
    long given = protocol().incarnation();
    if (given != past.incarnation()) {
      past.onEnd(disk.last());
      past.onLetIn(given, disk);
      world.event(name, "is registered as incarnation #", given);
    }
  }

  private void apply() {
    boolean isDue = !isApplyingLate || chance.happens(0.05);
    if (isDue && hang != Hang.SERVICE && world.sabotage().isApplying(this)) {
      pipeline.apply();
      points.pass();
    }
  }

  private int poll(StreamType type, int limit) {
    int most = chance.happens(0.1) ? 1 + chance.below(limit) : limit;
    return streams.poll(type, most);
  }

  /** Crashes the process. If the host loses power too, data that was not fsynced may be lost. */
  void crash(boolean isPowerLoss, long downNs) {
    boolean losesPower = isPowerLoss && world.checks().mayLosePower(this);
    die(losesPower, downNs);
    if (losesPower) {
      disk.host().boot();
      world.onPowerLoss(this);
    }
  }

  /** Handles a power failure that was injected for another process on the same host. */
  void loseHost() {
    if (isUp) {
      die(true, chance.about(world.swarm().meanDownNs()));
    } else {
      past.onPowerLoss(disk.last(), disk.losePower());
    }
  }

  private void die(boolean losesPower, long downNs) {
    world.sabotage().onDeath(this);
    long before = disk.last();
    past.onEnd(before);
    isUp = false;
    station.die(chance, world.nowNs());
    world.lifelines().onCrash(this);
    pipeline.close();
    if (losesPower) {
      past.onPowerLoss(before, disk.losePower());
    }
    points.disarm();
    isApplyingLate = false;
    isServiceFailing = false;
    String what =
        losesPower ? "loses power: kept # of # records, # forced" : "crashes: kept # of # records";
    world.event(name, what, disk.last(), before, disk.forced());
    nextNs = world.nowNs() + downNs;
  }

  /** Restarts a process that was stopped with {@link #end}. */
  void revive() {
    if (isEnded()) {
      nextNs = world.nowNs();
    }
  }

  /** Stops the process without restarting it. */
  void end() {
    if (isUp) {
      crash(false, 0);
    }
    nextNs = Long.MAX_VALUE;
  }

  void stall(long forNs) {
    if (isUp) {
      nextNs = Math.max(nextNs, world.nowNs()) + forNs;
      world.event(name, "stalls for # us", forNs / 1000);
    }
  }

  /** Steps the wall clock by the given amount. */
  void jumpClock(long byNs) {
    if (isUp) {
      clock.jump(byNs);
    }
  }

  /** Makes the process crash at the given crash point, counted from now. */
  void armCrash(int atPoint, boolean losesPower) {
    points.arm(atPoint, losesPower);
  }

  /**
   * Returns whether the exception is a legitimate refusal to run an old build. A new cluster may
   * start with a newer service version than this node supports. Later upgrades wait for every node,
   * but not for an observer or for a node's second process.
   */
  private boolean isTooOld(RuntimeException e) {
    boolean isAwaited = !isObserver() && endpoint == id;
    boolean isOfNewPair = pipeline.replicated().rules().service() < SimService.FIRST_BUILD;
    return build < SimService.FIRST_BUILD + 1
        && (isOfNewPair || !isAwaited)
        && !world.watchdog().view().names(id, incarnation())
        && String.valueOf(e.getMessage()).contains("run the newer build");
  }

  /** Restarts the process with the newer build, unless it already has that build. */
  void upgrade() {
    if (build == SimService.FIRST_BUILD) {
      build++;
      if (isUp) {
        crash(false, chance.about(world.swarm().meanDownNs()));
      }
    }
  }

  /** Requests a snapshot. */
  void takeSnapshot() {
    if (isUp) {
      snapshots.begin();
    }
  }

  /** Makes the service throw at the next operation. */
  void failService() {
    isServiceFailing = isUp;
  }

  void applyLate(boolean isLate) {
    isApplyingLate = isLate;
  }

  void hang(Hang thread) {
    hang = thread;
  }

  /** Pauses the process, or keeps it down, until {@link #repair} is called. */
  void suspend() {
    nextNs = Math.max(nextNs, World.FOREVER_NS);
  }

  /** Repairs the process, and completes a rolling upgrade. */
  void heal() {
    if (world.swarm().has(Fault.UPGRADE)) {
      upgrade();
    }
    repair();
  }

  /** Repairs the faults of this process, and restarts it soon if it is down. */
  void repair() {
    isApplyingLate = false;
    isServiceFailing = false;
    hang = Hang.NOTHING;
    points.disarm();
    disk.full(false);
    disk.slow(0);
    if (!isEnded()) {
      nextNs = Math.min(nextNs, world.nowNs() + world.swarm().stepNs());
    }
  }

  long localNs() {
    return world.nowNs() + points.spentNs();
  }

  long monotonicNs() {
    return clock.monotonicNs(localNs());
  }

  private long wallNs() {
    return clock.wallNs(localNs());
  }

  /** Returns this node's knowledge of the hosts' clocks. */
  HostClocks clocks() {
    return clocks;
  }

  Durability durability() {
    return world.swarm().durability();
  }

  int id() {
    return id;
  }

  /**
   * Returns the network address of this process. For a node's first process, it equals the node id.
   */
  int endpoint() {
    return endpoint;
  }

  boolean isObserver() {
    return id >= world.swarm().nodes();
  }

  boolean isEnded() {
    return nextNs == Long.MAX_VALUE;
  }

  String name() {
    return name;
  }

  boolean isUp() {
    return isUp;
  }

  long incarnation() {
    return past.incarnation();
  }

  long nextNs() {
    return nextNs;
  }

  NodePast past() {
    return past;
  }

  SimDisk disk() {
    return disk;
  }

  StepPoints points() {
    return points;
  }

  Station station() {
    return station;
  }

  Journal journal() {
    return journal;
  }

  Node pipeline() {
    return pipeline;
  }

  NodeAdapters adapters() {
    return adapters;
  }

  SimStreams streams() {
    return streams;
  }

  ReplicaProtocol protocol() {
    return pipeline.protocol();
  }
}
