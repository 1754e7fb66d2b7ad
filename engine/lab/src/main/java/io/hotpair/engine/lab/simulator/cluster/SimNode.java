package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.adapter.NodeAdapters;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.storage.NodeStorage;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.lab.simulator.base.CrashPoints;
import io.hotpair.engine.lab.simulator.base.SimClock;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.network.SimInterface;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.storage.IncarnationHistory;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import java.util.ArrayList;
import java.util.List;

/**
 * A node process that is restarted many times. Its disk persists, and each start creates a new
 * {@link NodeProcess}. {@link SimRun#startAnother} creates a second process with the same node id.
 */
public final class SimNode {
  /** The count of processes that have stopped because their digest differed from the primary's. */
  public static final String DIVERGENCES = "stops for divergence";

  private static final long SEARCH_STEP_NS = 2_000_000;

  private final SimRun sim;
  private final int id;
  private final int endpoint;
  private final String name;
  private final SimRandom random;
  private final IncarnationHistory past = new IncarnationHistory();
  private final List<SimDisk> usedDisks = new ArrayList<>();
  private final SimThreads scheduler;
  private final CrashPoints points;
  private final SimPeerSearch search;
  private final NodeServices services;
  private final StateChecks stateChecks;
  private final NodeExits exits;
  private final ThreadFaults threads;

  private SimDisk disk;
  private ClusterConfiguration configuration;
  private int maxClients = RunParameters.MAX_CLIENTS;
  private boolean isUp;
  private long nextNs;
  private long cycleEndNs;
  private SimClock clock;

  /** The running process, or else the last one. */
  private NodeProcess process;

  /**
   * Identifies which of a node's threads is blocked permanently while the duty cycle keeps running.
   * The thread stays blocked after a restart.
   */
  public enum Hang {
    NOTHING,
    BACKGROUND_WRITES,
    SERVICE
  }

  SimNode(SimRun sim, int id, int endpoint, SimDisk disk, SimRandom random) {
    this.sim = sim;
    this.id = id;
    this.endpoint = endpoint;
    this.disk = disk;
    search = new SimPeerSearch(sim, this);
    this.random = random;
    services = new NodeServices(sim, this);
    stateChecks = new StateChecks(sim, this);
    exits = new NodeExits(sim, this, random);
    threads = new ThreadFaults(random);
    scheduler = new SimThreads(sim, random.split(), () -> this.disk.takesNs(), this::beforeFsync);
    points = scheduler.points();
    usedDisks.add(disk);
    configuration = sim.parameters().sizes().configuration();
    name = "node-" + id + (endpoint == id ? "" : "'" + endpoint);
  }

  /**
   * Restarts the process with another directory, which may be on another host. The previous
   * directory is fsynced, as it would be on unmounting.
   */
  public void restartOn(SimDisk other) {
    if (isUp) {
      crash(false, random.about(sim.parameters().meanDownNs()));
    }
    disk.force();
    disk = other;
    if (!hasUsed(other)) {
      usedDisks.add(other);
    }
  }

  /** Restarts the process with other settings. */
  public void restartWith(ClusterConfiguration other) {
    configuration = other;
    restartOn(disk);
  }

  /** Restarts the process with another limit for its sessions and subscribers. */
  public void restartWithMaxClients(int limit) {
    maxClients = limit;
    restartOn(disk);
  }

  public ClusterConfiguration configuration() {
    return configuration;
  }

  /** Returns the directories in which this process has run. */
  List<SimDisk> usedDisks() {
    return usedDisks;
  }

  boolean hasUsed(SimDisk directory) {
    return usedDisks.contains(directory);
  }

  void step() {
    points.beginStep();
    if (!isUp) {
      nextNs = sim.nowNs() + random.about(SEARCH_STEP_NS);
      if (!search.poll()) {
        launch();
      }
      return;
    }
    if (!run(SimThreads.Name.DUTY_CYCLE, this::work)) {
      return;
    }
    sim.checks().afterStep(this);
    sim.checks().afterDutyCycle(this);
    exits.requireDoubt(false);
    services.replays().afterDutyCycle();
    stateChecks.afterDutyCycle();
    SequenceChecks.afterDutyCycle(this);
    cycleEndNs = localNs();
    long stepNs = sim.parameters().stepNs();
    // As in production, the media driver of an idle node takes longer to notice a message.
    long pauseNs = random.about(pipeline().isIdle() ? stepNs + stepNs / 8 : stepNs);
    nextNs = Math.max(nextNs, localNs() + pauseNs); // a stall may have begun during an fsync
    process.runBackgroundThreads();
  }

  /** Gives a thread a turn, unless it is in an fsync. Returns whether the turn was completed. */
  boolean run(SimThreads.Name thread, Runnable turn) {
    if (!isUp || scheduler.isBlocked(thread)) {
      return false;
    }
    try {
      scheduler.run(thread, turn);
      points.requireAlive();
      return true;
    } catch (RuntimeException e) {
      if (isUp) {
        exits.onError(e, process.storage());
      } else {
        points.disarm(); // the process has died during this thread's fsync
      }
      return false;
    }
  }

  /** Other processes are about to act on what this duty cycle has sent so far. */
  private void beforeFsync() {
    noteIncarnation();
    process.checkTimestamps();
    sim.checks().afterStep(this);
  }

  boolean isOnSnapshotThread() {
    return scheduler.isRunning(SimThreads.Name.SNAPSHOTS);
  }

  long drawFsyncNs() {
    return scheduler.drawFsyncNs(1) + threads.fsyncDelayNs();
  }

  SimFsyncThread fsyncThread() {
    return process.fsyncThread();
  }

  /** Returns whether any thread is in an fsync. */
  public boolean isInFsync() {
    return scheduler.isAnyBlocked();
  }

  /** Returns whether the node's last launch ended with STORAGE_CORRUPT, and the next one would. */
  boolean isRefusingToStart() {
    return exits.isRefusingToStart() && disk.isCorrupt();
  }

  private void launch() {
    clock = disk.host().newClock(random);
    points.disarm();
    if (sim.faults().isInjecting()
        && sim.parameters().has(Fault.CRASH_INSIDE)
        && random.happens(0.1)) {
      points.arm(1 + random.below(10), false);
    }
    StorageTasks storage = new StorageTasks(sim, this, search);
    try {
      NodeStorage files = storage.open();
      services.replays().beforeReplay(files.journal().skips());
      process = new NodeProcess(sim, this, storage, random);
      process.start(files, maxClients);
      onStarted();
    } catch (SimPeerSearch.Pending e) {
      sim.event(name, "searches for a peer to repair from");
      return;
    } catch (RuntimeException e) {
      exits.onFailedLaunch(e, storage);
    }
    search.forget();
  }

  private void onStarted() {
    isUp = true;
    exits.onLaunched();
    if (sim.faults().isInjecting() && sim.parameters().has(Fault.SHUTDOWN) && random.happens(0.2)) {
      process.shutDownAfter(1 + random.below(60)); // often during the replay
    }
    sim.checks().onStart(this);
    sim.event(name, "starts, journal from # to #", disk.first(), disk.last());
    if (durability() != sim.parameters().durability(id)) {
      sim.line(name, "has the durability " + durability());
    }
    cycleEndNs = localNs();
    nextNs = cycleEndNs + random.about(sim.parameters().stepNs());
  }

  /** Corrupts the memory of the running service. */
  public void flipBit() {
    sim.event(name, "has a bit flipped");
    sim.checks().onFlippedBit(id);
    services.flipBit();
  }

  public boolean hasFlippedBit() {
    return services.hasFlippedBit();
  }

  /** Returns whether the process reports clients that reach it only through a standby. */
  public boolean reportsBrokenPaths() {
    return isUp && process.trace().reportsBrokenPaths();
  }

  /** Returns whether the process has the notice LINK_STOPPED. */
  boolean isLinkStopped() {
    return isUp && process.trace().isLinkStopped();
  }

  ReplicatedService newService() {
    return services.newBackgroundService();
  }

  private void work() {
    try {
      process.dutyCycle();
    } finally {
      noteIncarnation();

      points.requireAlive();
    }
  }

  /**
   * Updates the {@link IncarnationHistory} if the watchdog has given this process a new
   * incarnation.
   */
  private void noteIncarnation() {
    long given = protocol().incarnation();
    if (given != past.incarnation()) {
      past.onEnd(disk.last());
      past.onRegistered(given, disk, durability());
      sim.event(name, "is registered as incarnation #", given);
    }
  }

  /** Crashes the process. If the host loses power too, data that was not fsynced may be lost. */
  public void crash(boolean isPowerLoss, long downNs) {
    boolean losesPower = isPowerLoss && mayHostLosePower();
    die(losesPower, downNs);
    if (losesPower) {
      disk.host().boot();
      sim.onPowerLoss(this);
    }
  }

  /** Another process on the host may be a member, and may have another durability mode. */
  private boolean mayHostLosePower() {
    return sim.processes().stream()
        .filter(
            each -> each == this || (each.disk.host() == disk.host() && each.incarnation() != 0))
        .allMatch(sim.checks()::mayLosePower);
  }

  /** Handles a power failure that was injected for another process on the same host. */
  void loseHost() {
    if (isUp) {
      die(true, random.about(sim.parameters().meanDownNs()));
    } else {
      past.onPowerLoss(disk.last(), disk.losePower());
    }
  }

  private void die(boolean losesPower, long downNs) {
    sim.injector().onDeath(this);
    scheduler.onDeath();
    long before = disk.last();
    past.onEnd(before);
    isUp = false;
    sim.liveness().onCrash(this);
    process.die();
    if (losesPower) {
      past.onPowerLoss(before, disk.losePower());
    }
    points.disarm();
    threads.applyLate(false);
    services.onDeath();
    String what =
        losesPower ? "loses power: kept # of # records, # forced" : "crashes: kept # of # records";
    sim.event(name, what, disk.last(), before, disk.forced());
    nextNs = sim.nowNs() + downNs;
  }

  /** Restarts a process that was stopped with {@link #end}. */
  public void revive() {
    if (isEnded()) {
      nextNs = sim.nowNs();
    }
  }

  /** Stops the process without restarting it. */
  public void end() {
    if (isUp) {
      crash(false, 0);
    }
    nextNs = Long.MAX_VALUE;
  }

  /** Like {@link #end}, but the process closes its journal first. */
  void endInOrder() {
    if (isUp) {
      points.disarm();
      process.markComplete();
    }
    end();
  }

  public void stall(long forNs) {
    if (isUp) {
      nextNs = Math.max(nextNs, sim.nowNs()) + forNs;
      sim.event(name, "stalls for # us", forNs / 1000);
    }
  }

  /** Steps the wall clock by the given amount. */
  void jumpClock(long byNs) {
    if (isUp) {
      clock.jump(byNs);
    }
  }

  /** Makes the process crash when it has passed {@code atPoint} more crash points. */
  void armCrash(int atPoint, boolean losesPower) {
    points.arm(atPoint, losesPower);
  }

  /** Restarts the process with the newer build, unless it already has that build. */
  public void upgrade() {
    if (services.upgrade() && isUp) {
      crash(false, random.about(sim.parameters().meanDownNs()));
    }
  }

  /** Shuts the process down cleanly, after its next duty cycle. */
  public void shutDown() {
    if (isUp) {
      process.shutDownAfter(1);
    }
  }

  /** Requests a snapshot. */
  public void takeSnapshot() {
    if (isUp) {
      process.storage().requestSnapshot();
    }
  }

  /** Makes the service throw at the next operation. */
  void failService() {
    services.fail(isUp);
  }

  /** Slows the service and the reading of the output log down, until {@link #repair} is called. */
  public void slowDown(long operationNs, long outputTurnNs) {
    threads.slowDown(operationNs, outputTurnNs);
  }

  /** Adds to each fsync that a commit waits for, until {@link #repair} is called. */
  public void slowDownFsyncs(long byNs) {
    threads.slowDownFsyncs(byNs);
  }

  /** Pauses the snapshot thread, at most until {@link #repair} is called. */
  public void pauseSnapshots(long forNs) {
    threads.pauseSnapshots(sim.nowNs(), forNs);
  }

  public void hang(Hang thread) {
    threads.hang(thread);
  }

  /** Pauses the process, or keeps it down, until {@link #repair} is called. */
  public void suspend() {
    nextNs = Math.max(nextNs, RunParameters.FOREVER_NS);
  }

  /**
   * Repairs the faults of this process. If the run includes upgrades, also installs the newer
   * build, so that the rolling upgrade can complete.
   */
  void heal() {
    if (isUp) {
      process.shutDownAfter(0); // cancels a shutdown
    }
    if (sim.parameters().has(Fault.UPGRADE)) {
      upgrade();
    }
    repair();
  }

  /** Repairs the faults of this process, and restarts it soon if it is down. */
  public void repair() {
    threads.repair();
    services.fail(false);
    points.disarm();
    disk.full(false);
    disk.slow(0);
    disk.errorRate(0);

    if (!isEnded()) {
      // The last duty cycle may end in the future, and a monotonic clock never goes back.
      nextNs = Math.min(nextNs, Math.max(cycleEndNs, sim.nowNs()) + sim.parameters().stepNs());
    }
  }

  long localNs() {
    return sim.nowNs() + points.spentNs();
  }

  long monotonicNs() {
    return clock.monotonicNs(localNs());
  }

  long wallNs() {
    return clock.wallNs(localNs());
  }

  /** Returns this node's estimates of the wall clocks of all hosts. */
  public HostClocks clocks() {
    return process.clocks();
  }

  /** Returns the mode of the running process, or else of the last one. */
  public Durability durability() {
    return process == null ? sim.parameters().durability(id) : process.durability();
  }

  DurabilityChecks durabilityChecks() {
    return process.durabilityChecks();
  }

  public int id() {
    return id;
  }

  /**
   * Returns the network address of this process. For a node's first process, it equals the node id.
   */
  public int endpoint() {
    return endpoint;
  }

  public boolean isObserver() {
    return id >= sim.parameters().nodes();
  }

  public boolean isEnded() {
    return nextNs == Long.MAX_VALUE;
  }

  public String name() {
    return name;
  }

  public boolean isUp() {
    return isUp;
  }

  public long incarnation() {
    return past.incarnation();
  }

  long nextNs() {
    return scheduler.canStep(isUp) ? nextNs : Long.MAX_VALUE;
  }

  EmbeddedClient embedded() {
    return process.embedded();
  }

  /** Returns the last record whose digest the running process has stored. */
  long storedDigest() {
    return process.storage().digests().storedSequence();
  }

  StateChecks stateChecks() {
    return stateChecks;
  }

  NodeServices services() {
    return services;
  }

  ThreadFaults threads() {
    return threads;
  }

  IncarnationHistory past() {
    return past;
  }

  public SimDisk disk() {
    return disk;
  }

  CrashPoints points() {
    return points;
  }

  public SimInterface nic() {
    return process.nic();
  }

  public Journal journal() {
    return process.journal();
  }

  public Node pipeline() {
    return process.pipeline();
  }

  public NodeAdapters adapters() {
    return process.adapters();
  }

  public SimStreams streams() {
    return process.streams();
  }

  public ReplicaProtocol protocol() {
    return pipeline().protocol();
  }
}
