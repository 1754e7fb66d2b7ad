package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.adapter.AdapterSettings;
import io.hotpair.engine.internal.adapter.HeartbeatSender;
import io.hotpair.engine.internal.adapter.MembershipKeeper;
import io.hotpair.engine.internal.adapter.NodeAdapters;
import io.hotpair.engine.internal.adapter.Registration;
import io.hotpair.engine.internal.adapter.TransportPeerOutput;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.storage.NodeStorage;
import io.hotpair.engine.internal.storage.RepairNeededException;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.DivergentHistoryException;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.NodeSetup;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.FollowedRegister;
import io.hotpair.engine.kernel.node.membership.ReplacedProcessException;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.NodeSettings;
import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.engine.lab.simulator.base.CrashPoints;
import io.hotpair.engine.lab.simulator.base.SimClock;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.SimulatedCrash;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.SimInterface;
import io.hotpair.engine.lab.simulator.network.StreamType;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.service.CombinedService;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.lab.simulator.storage.IncarnationHistory;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.lab.simulator.storage.SimStoredRegister;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalException;
import io.hotpair.transport.frame.ClusterId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A node process that is restarted many times. Its disk persists, and each start creates a new
 * production pipeline. One step corresponds to one duty cycle of a production node. {@link
 * SimRun#startAnother} creates a second process with the same node id.
 */
public final class SimNode {
  /** The count of processes that have stopped because their digest differed from the primary's. */
  public static final String DIVERGENCES = "stops for divergence";

  private static final int CONTROL_LIMIT = 32;
  private static final int RECORD_LIMIT = 64;
  private static final int INGRESS_LIMIT = 32;
  private static final long SEARCH_STEP_NS = 2_000_000;
  private static final String NEEDS_NEWER_BUILD = "run the newer build";

  /**
   * The mean number of steps before an observer crashes. {@link FaultPlan} does not target
   * observers.
   */
  private static final int OBSERVERS_LIFE = 5_000;

  private final SimRun sim;
  private final int id;
  private final int endpoint;
  private final String name;
  private final SimRandom random;
  private final IncarnationHistory past = new IncarnationHistory();
  private final List<SimDisk> usedDisks = new ArrayList<>();
  private final CrashPoints points = new CrashPoints();
  private final SimPeerSearch search;
  private SimDisk disk;
  private int build = SimService.FIRST_BUILD;
  private ClusterConfiguration configuration;
  private int maxClients = RunParameters.MAX_CLIENTS;
  private SimService service;
  private boolean hasFlippedBit;
  private int brokenPaths;
  private boolean isUp;
  private long nextNs;
  private SimClock clock;
  private HostClocks clocks;
  private SimInterface nic;
  private Journal journal;
  private StorageTasks storage;
  private EmbeddedClient embedded;
  private Node pipeline;
  private SimStreams streams;
  private MembershipKeeper keeper;
  private NodeAdapters adapters;
  private long lastAtStart;
  private long snapshotsPausedUntilNs;
  private boolean isRefusingToStart;
  private boolean isApplyingLate;
  private boolean isServiceFailing;
  private Hang hang = Hang.NOTHING;

  /**
   * Identifies which of a node's threads is blocked permanently while the duty cycle keeps running.
   * The thread stays blocked after a restart.
   */
  public enum Hang {
    NOTHING,
    BACKGROUND_WRITES,
    SERVICE
  }

  /** Stops a standby whose digest differs from the primary's. */
  private static final class Diverged extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Diverged(long sequence) {
      super("the digests differ at " + sequence);
    }
  }

  SimNode(SimRun sim, int id, int endpoint, SimDisk disk, SimRandom random) {
    this.sim = sim;
    this.id = id;
    this.endpoint = endpoint;
    this.disk = disk;
    search = new SimPeerSearch(sim, this);
    this.random = random;
    usedDisks.add(disk);
    configuration = sim.parameters().deployment().configuration();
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
    try {
      work();
    } catch (RuntimeException e) {
      stopFor(e);
      return;
    }
    sim.checks().afterStep(this);
    sim.checks().afterDutyCycle(this);
    requireDoubt(false);
    long stepNs = sim.parameters().stepNs();
    // As in production, the media driver of an idle node takes longer to notice a message.
    nextNs = localNs() + random.about(pipeline.isIdle() ? stepNs + stepNs / 8 : stepNs);
  }

  /** Production stops for any exception, and takes no last snapshot, if the state is in doubt. */
  private void requireDoubt(boolean isExpected) {
    if (pipeline.replicated().isInDoubt() != isExpected) {
      throw new Violation("failures-are-noticed", name + " is in doubt: " + !isExpected);
    }
  }

  /**
   * Ends the process as production would, or fails the run if no injected fault explains the error.
   */
  private void stopFor(RuntimeException error) {
    sim.throwIfFailed();
    if (error instanceof Violation) {
      throw error;
    }
    long soonNs = random.about(sim.parameters().stepNs());
    long laterNs = random.about(sim.parameters().meanDownNs());
    sim.checks().afterStep(this);
    if (error instanceof SimulatedCrash crash) {
      crash(crash.isPowerLoss(), laterNs);
      return;
    }
    sim.event(name, "stops with " + error.getClass().getSimpleName());
    if (error instanceof SimService.Poisoned) {
      requireDoubt(true);
      crash(false, laterNs);
      storage.skip(pipeline.replicated().failedAt());
    } else if (error instanceof ReplacedProcessException
        || error instanceof DivergentHistoryException
        || error instanceof RepairNeededException) {
      crash(false, soonNs);
      storage.onFailure(error);
    } else if (error instanceof Diverged) {
      crash(false, laterNs); // NodeTrace has checked the cause
    } else if (storage.explains(error)) {
      if (error instanceof JournalException && pipeline.replicated().failedAt() == 0) {
        points.disarm();
        adapters.registration().reportFailedWrite(streams.control());
      }
      crash(false, laterNs);
      storage.onFailure(error);
    } else if (isTooOld(error)) {
      upgrade();
    } else {
      throw new Violation("no-node-fails", name + " failed: " + error, error);
    }
  }

  /** Returns whether the node's last launch ended with STORAGE_CORRUPT, and the next one would. */
  boolean isRefusingToStart() {
    return isRefusingToStart && disk.isCorrupt();
  }

  private void launch() {
    clock = disk.host().newClock(random);
    points.disarm();
    if (sim.faults().isInjecting()
        && sim.parameters().has(Fault.CRASH_INSIDE)
        && random.happens(0.1)) {
      points.arm(1 + random.below(10), false);
    }
    storage = new StorageTasks(sim, this, search);
    try {
      start(storage.open());
      isRefusingToStart = false;
    } catch (SimPeerSearch.Pending e) {
      sim.event(name, "searches for a peer to repair from");
      return;
    } catch (RuntimeException e) {
      onFailedLaunch(e);
    }
    search.forget();
  }

  private void onFailedLaunch(RuntimeException error) {
    sim.throwIfFailed();
    if (error instanceof Violation) {
      throw error;
    }
    sim.event(name, "cannot start");
    String message = String.valueOf(error.getMessage());
    sim.line(name, "  " + message);
    if (build == SimService.FIRST_BUILD && message.contains(NEEDS_NEWER_BUILD)) {
      upgrade();
    } else if (!points.hasCrashed() && !storage.explains(error)) {
      throw new Violation("snapshots-are-history", name + " cannot start: " + error, error);
    } else if (message.startsWith(NoticeCode.STORAGE_CORRUPT.name())) {
      isRefusingToStart = true;
      Corruption.restoreIfOnlyCopy(sim, this);
    }
  }

  private void start(NodeStorage files) {
    journal = files.journal();
    TransportPeerOutput output = new TransportPeerOutput(id, () -> {});
    clocks = new HostClocks(id, this::wallNs, this::monotonicNs);
    service = newOwnService();
    disk.leaveClusterIfUnused();
    SimDirectory directory = new SimDirectory(sim, this);
    NodeSetup setup = setup(directory);
    pipeline =
        new Node(
            new NodeSettings(
                id,
                sim.parameters().protocolSettings(),
                sim.parameters().pipelineSettings(configuration, maxClients)),
            withUserService(service),
            new NodePorts(
                journal,
                files.snapshots().transfers(),
                output,
                new NodeTrace(sim, this, files.snapshots()),
                new NodeClocks(clocks, this::monotonicNs)),
            setup);
    storage.start(pipeline, setup.outputs());
    if (sim.source() != null && !isObserver()) {
      pipeline.linkTo(SimSource.NAME, sim.source().newStream());
    }
    points.requireAlive();
    points.disarm();
    lastAtStart = disk.last();
    past.onStart(lastAtStart);
    nic = sim.network().join(endpoint);
    sim.network().restart(endpoint, sim.nowNs());
    connect(output, directory);
    embedded = new EmbeddedClient(sim, this, random.split());
    isUp = true;
    sim.checks().onStart(this);
    sim.event(name, "starts, journal from # to #", disk.first(), disk.last());
    nextNs = localNs() + random.about(sim.parameters().stepNs());
  }

  private NodeSetup setup(SimDirectory directory) {
    boolean isIgnoringPeers = sim.injector().injects(InjectedBug.RAISE_RULES_WHILE_A_NODE_IS_AWAY);
    SimStoredRegister found = disk.kept();
    FollowedRegister followed = new FollowedRegister(directory.registerId());
    return new NodeSetup(
        isObserver(),
        IntStream.range(0, isIgnoringPeers ? 0 : sim.parameters().nodes()).boxed().toList(),
        new StoredRegister(followed, directory, found.view(), found.newcomer()),
        storage.outputPorts());
  }

  private void connect(TransportPeerOutput output, SimDirectory directory) {
    ClusterId cluster = new ClusterId((other, source) -> {});
    keeper = new MembershipKeeper(directory, pipeline, cluster);
    AdapterLog log = new AdapterLog((event, values) -> {}, new Notices());
    AdapterSettings own = sim.parameters().adapterSettings();
    adapters =
        new NodeAdapters(
            pipeline,
            new Registration(own, directory.open(random.anyLong()), pipeline, journal, keeper, log),
            new HeartbeatSender(own, pipeline, journal, keeper, clocks),
            output,
            clocks,
            this::onDivergence);
    streams = new SimStreams(sim, this, cluster, adapters.handlers());
    output.open(streams, pipeline.protocol());
  }

  private void onDivergence(int primaryId, long sequence) {
    if (protocol().role() == NodeRole.PRIMARY || primaryId != protocol().view().primaryId()) {
      throw new Violation("digests-agree", name + " gives way to node " + primaryId);
    }
    sim.count(DIVERGENCES);
    throw new Diverged(sequence);
  }

  /** Corrupts the memory of the running service. */
  public void flipBit() {
    sim.event(name, "has a bit flipped");
    sim.checks().onFlippedBit(id);
    service.flipBit();
    hasFlippedBit = true;
  }

  public boolean hasFlippedBit() {
    return hasFlippedBit;
  }

  void onBrokenPaths(int clients) {
    sim.event(name, "reports # clients that reach it only through a standby", clients);
    brokenPaths = clients;
  }

  /** Returns whether the process reports clients that reach it only through a standby. */
  public boolean reportsBrokenPaths() {
    return brokenPaths > 0;
  }

  ReplicatedService newService() {
    return withUserService(newOwnService());
  }

  private SimService newOwnService() {
    return new SimService(
        build,
        (operation, hash) -> {
          if (isServiceFailing) {
            points.arm(1, false);
            points.pass();
          }
          if (SimService.isLongAnswer(operation.buffer(), operation.offset())
              && sim.injector().injects(InjectedBug.STOP_AT_A_LONG_ANSWER)) {
            throw new IllegalStateException("the answer is too long");
          }
          check(() -> sim.history().onApplied(name, operation, hash, SimClock.trueNs(localNs())));
        },
        sim.parameters().storage().padding(),
        sim.parameters().has(Fault.REJECTED_OPERATION),
        sim.parameters().deployment().hasOutputs());
  }

  private ReplicatedService withUserService(SimService own) {
    return sim.userService().isPresent()
        ? new CombinedService(
            own,
            sim.userService(),
            (sequence, hash) -> check(() -> sim.history().onUserService(name, sequence, hash)))
        : own;
  }

  /** Runs a check inside the service, where a background snapshot would swallow a violation. */
  private void check(Runnable check) {
    try {
      if (!sim.checks().isAbandoned(this)) {
        check.run();
      }
    } catch (Violation e) {
      sim.fail(e);
      throw e;
    }
  }

  private void work() {
    try {
      dutyCycle();
    } finally {
      noteIncarnation();
      points.requireAlive();
    }
  }

  private void dutyCycle() {
    sim.injector().beforeStep(this);
    if (isObserver() && !sim.faults().isHealed() && random.below(OBSERVERS_LIFE) == 0) {
      throw new SimulatedCrash(random.happens(0.2));
    }
    poll(StreamType.CONTROL, CONTROL_LIMIT);
    if (pipeline.isAwaitingPeers() || random.happens(0.8)) { // as in production, acks can wait
      poll(StreamType.ACKS, CONTROL_LIMIT);
    }
    poll(StreamType.CATCH_UP, RECORD_LIMIT);
    poll(StreamType.RECORDS, RECORD_LIMIT);
    pipeline.onDuty(monotonicNs());
    apply();
    embedded.step();
    streams.receiveClients(adapters.isReceivingClients(monotonicNs()));
    pipeline.pollIngress(limit -> poll(StreamType.INGRESS, limit), INGRESS_LIMIT);
    pipeline.onDuty(monotonicNs());
    adapters.registration().onDuty(streams.control(), monotonicNs());
    if (adapters.registration().isRegistered()) {
      adapters.heartbeats().onDuty(streams.control(), monotonicNs());
    }
    if (random.happens(0.2) && hang != Hang.BACKGROUND_WRITES) {
      keeper.flush();
    }
    apply();
    if (random.happens((double) sim.parameters().stepNs() / sim.parameters().writeBackNs())) {
      disk.writeBack();
    }
    double share = sim.parameters().storage().threadShare();
    if (random.happens(share)) {
      storage.runOutputThread();
    }
    if (random.happens(share) && sim.nowNs() >= snapshotsPausedUntilNs) {
      storage.runSnapshotThread();
    }
    storage.stopIfRepairIsDue();
    if (pipeline.joinProgress().isJoining() && random.happens(0.1)) {
      sim.event(name, "is joining: " + pipeline.joinProgress().sample().phase());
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
      past.onRegistered(given, disk);
      sim.event(name, "is registered as incarnation #", given);
    }
  }

  private void apply() {
    boolean isDue = !isApplyingLate || random.happens(0.05);
    if (isDue && hang != Hang.SERVICE && sim.injector().isApplying(this)) {
      long position = outputPosition();
      boolean isNew = pipeline.applied() >= lastAtStart;
      pipeline.apply();
      long published = outputPosition();
      if (isNew && published > position) {
        StorageChecks.onPublished(this, published);
      }
      points.pass();
    }
  }

  private long outputPosition() {
    OutputStreams outputs = pipeline.replicated().outputStreams();
    return outputs == null ? 0 : outputs.position();
  }

  private int poll(StreamType type, int limit) {
    int most = random.happens(0.1) ? 1 + random.below(limit) : limit;
    return streams.poll(type, most);
  }

  /** Crashes the process. If the host loses power too, data that was not fsynced may be lost. */
  public void crash(boolean isPowerLoss, long downNs) {
    boolean losesPower = isPowerLoss && sim.checks().mayLosePower(this);
    die(losesPower, downNs);
    if (losesPower) {
      disk.host().boot();
      sim.onPowerLoss(this);
    }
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
    long before = disk.last();
    past.onEnd(before);
    isUp = false;
    nic.die(random, sim.nowNs());
    sim.liveness().onCrash(this);
    pipeline.close();
    if (!points.hasCrashed()) {
      embedded.onStop();
    }
    if (losesPower) {
      past.onPowerLoss(before, disk.losePower());
    }
    points.disarm();
    isApplyingLate = false;
    isServiceFailing = false;
    hasFlippedBit = false;
    brokenPaths = 0;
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

  /**
   * Returns whether the exception means that this node's build is legitimately too old for the
   * cluster's service version. This can happen in two cases. A new cluster may start with a newer
   * service version than this node supports. Also, an upgrade does not wait for an observer or for
   * a second process with a node's id.
   */
  private boolean isTooOld(RuntimeException e) {
    boolean isAwaited = !isObserver() && endpoint == id;
    boolean isOfNewPair = pipeline.replicated().rules().service() < SimService.FIRST_BUILD;
    return build < SimService.FIRST_BUILD + 1
        && (isOfNewPair || !isAwaited)
        && !sim.watchdog().view().names(id, incarnation())
        && String.valueOf(e.getMessage()).contains(NEEDS_NEWER_BUILD);
  }

  /** Restarts the process with the newer build, unless it already has that build. */
  void upgrade() {
    if (build == SimService.FIRST_BUILD) {
      build++;
      if (isUp) {
        crash(false, random.about(sim.parameters().meanDownNs()));
      }
    }
  }

  /** Requests a snapshot. */
  public void takeSnapshot() {
    if (isUp) {
      storage.requestSnapshot();
    }
  }

  /** Pauses do not add up, so that the thread still runs between them. */
  void pauseSnapshotThread(long forNs) {
    if (sim.nowNs() >= snapshotsPausedUntilNs + forNs) {
      snapshotsPausedUntilNs = sim.nowNs() + forNs;
    }
  }

  /** Makes the service throw at the next operation. */
  void failService() {
    isServiceFailing = isUp;
  }

  void applyLate(boolean isLate) {
    isApplyingLate = isLate;
  }

  public void hang(Hang thread) {
    hang = thread;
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
    if (sim.parameters().has(Fault.UPGRADE)) {
      upgrade();
    }
    repair();
  }

  /** Repairs the faults of this process, and restarts it soon if it is down. */
  public void repair() {
    isApplyingLate = false;
    isServiceFailing = false;
    hang = Hang.NOTHING;
    points.disarm();
    disk.full(false);
    disk.slow(0);
    disk.errorRate(0);
    snapshotsPausedUntilNs = 0;
    if (!isEnded()) {
      nextNs = Math.min(nextNs, sim.nowNs() + sim.parameters().stepNs());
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
    return clocks;
  }

  public Durability durability() {
    return sim.parameters().durability();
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
    return nextNs;
  }

  EmbeddedClient embedded() {
    return embedded;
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
    return nic;
  }

  public Journal journal() {
    return journal;
  }

  public Node pipeline() {
    return pipeline;
  }

  public NodeAdapters adapters() {
    return adapters;
  }

  public SimStreams streams() {
    return streams;
  }

  public ReplicaProtocol protocol() {
    return pipeline.protocol();
  }
}
