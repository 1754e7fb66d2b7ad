package io.hotpair.engine.lab.simulator.cluster;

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
import io.hotpair.engine.kernel.model.NodeDetails;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.NodeSetup;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.kernel.node.membership.FollowedRegister;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.NodeSettings;
import io.hotpair.engine.kernel.state.OutputStreams;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.SimulatedCrash;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.SimInterface;
import io.hotpair.engine.lab.simulator.network.StreamType;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.storage.SimStoredRegister;
import io.hotpair.journal.Journal;
import io.hotpair.transport.frame.ClusterId;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One launch of a {@link SimNode}. It wires the production classes together, and runs their duty
 * cycle.
 */
final class NodeProcess {
  private static final int CONTROL_LIMIT = 32;
  private static final int RECORD_LIMIT = 64;
  private static final int INGRESS_LIMIT = 32;

  /** The share of duty cycles after which the thread that stores digests runs. */
  private static final double UPKEEP_SHARE = 0.05;

  /**
   * The mean number of steps before an observer crashes. {@link FaultPlan} does not target
   * observers.
   */
  private static final int OBSERVERS_LIFE = 5_000;

  private final SimRun sim;
  private final SimNode node;
  private final StorageTasks storage;
  private final SimRandom random;
  private final HostClocks clocks;
  private final TimestampCheck timestamps;
  private final Durability durability;
  private final DurabilityChecks durabilityChecks;
  private final SimFsyncThread fsyncThread;
  private Journal journal;
  private NodeTrace trace;
  private Node pipeline;
  private SimInterface nic;
  private SimStreams streams;
  private MembershipKeeper keeper;
  private NodeAdapters adapters;
  private EmbeddedClient embedded;
  private long lastAtStart;
  private int cyclesToShutdown;

  NodeProcess(SimRun sim, SimNode node, StorageTasks storage, SimRandom random) {
    this.sim = sim;
    this.node = node;
    this.storage = storage;
    this.random = random;
    clocks = new HostClocks(node.id(), node::wallNs, node::monotonicNs);
    timestamps = new TimestampCheck(sim, node, clocks);
    durability = sim.nextDurability(node.id());
    durabilityChecks = new DurabilityChecks(sim, node);
    fsyncThread = new SimFsyncThread(sim, node);
  }

  private long readClock() {
    long nowNs = node.monotonicNs();
    node.points().spend(node.threads().onClockRead());
    return nowNs;
  }

  /** Restores the state from the opened files, and joins the network. */
  void start(NodeStorage files, int maxClients) {
    journal = files.journal();
    trace = new NodeTrace(sim, node, storage);
    TransportPeerOutput output = new TransportPeerOutput(node.id(), () -> {}, () -> {});
    node.disk().leaveClusterIfUnused();
    SimDirectory directory = new SimDirectory(sim, node);
    NodeSetup setup = setup(directory);
    pipeline =
        new Node(
            new NodeSettings(
                node.id(),
                sim.parameters().protocolSettings(),
                sim.parameters()
                    .pipelineSettings(
                        durability, node.configuration(), maxClients, sim.capacities())),
            node.services().newLiveService(),
            new NodePorts(
                journal,
                files.snapshots().transfers(),
                output,
                trace,
                new NodeClocks(timestamps, this::readClock)),
            setup);
    pipeline.restoreWith(node.services().restorer(files.snapshots().checkedInPlace()));
    storage.start(pipeline, setup.outputs());
    node.points().requireAlive();
    node.points().disarm();
    lastAtStart = node.disk().last();
    node.past().onStart(lastAtStart);
    nic = sim.network().join(node.endpoint());
    sim.network().restart(node.endpoint(), sim.nowNs());
    connect(output, directory, files);
    embedded = new EmbeddedClient(sim, node, random.split());
    link().ifPresent(link -> link.connect(node));
  }

  private Optional<SimLink> link() {
    return node.isObserver() ? Optional.empty() : sim.incomingLink();
  }

  private NodeSetup setup(SimDirectory directory) {
    boolean isIgnoringPeers = sim.injector().injects(InjectedBug.RAISE_RULES_WHILE_A_NODE_IS_AWAY);
    SimStoredRegister found = node.disk().kept();
    FollowedRegister followed = new FollowedRegister(directory.registerId());
    return new NodeSetup(
        node.isObserver(),
        IntStream.range(0, isIgnoringPeers ? 0 : sim.parameters().nodes()).boxed().toList(),
        new StoredRegister(followed, directory, found.view(), found.newcomer()),
        storage.outputPorts(),
        sim.parameters().sites());
  }

  private void connect(TransportPeerOutput output, SimDirectory directory, NodeStorage files) {
    ClusterId cluster = new ClusterId((other, source) -> {});
    keeper = new MembershipKeeper(directory, pipeline, cluster);
    AdapterLog log = new AdapterLog((event, values) -> {}, new Notices());
    AdapterSettings own = sim.parameters().adapterSettings();
    adapters =
        new NodeAdapters(
            pipeline,
            new Registration(
                own,
                directory
                    .open(random.anyLong())
                    .with(
                        NodeDetails.of(
                            pipeline.protocol().sites().configured(), files.abandonedEnd())),
                pipeline,
                journal,
                keeper,
                log),
            new HeartbeatSender(own, pipeline, journal, keeper, clocks),
            output,
            clocks,
            this::onDivergence);
    streams = new SimStreams(sim, node, cluster, adapters.handlers());
    output.open(streams, pipeline.protocol());
  }

  private void onDivergence(int primaryId, long sequence) {
    ReplicaProtocol protocol = pipeline.protocol();
    if (protocol.role() == NodeRole.PRIMARY || primaryId != protocol.view().primaryId()) {
      throw new Violation("digests-agree", node.name() + " gives way to node " + primaryId);
    }
    sim.count(SimNode.DIVERGENCES);
    throw new NodeExits.Diverged(sequence);
  }

  /** Corresponds to one duty cycle of a production node. */
  void dutyCycle() {
    timestamps.beforeCycle();
    try {
      runStages();
    } finally {
      timestamps.afterCycle();
    }
    // A shutdown waits for the background threads.
    boolean isShutdownNear = cyclesToShutdown > 0 && !node.isInFsync();
    boolean mayShutDown = sim.faults().isInjecting() || sim.faults().isHealed();
    if (isShutdownNear && --cyclesToShutdown == 0 && mayShutDown) {
      sim.event(node.name(), "shuts down");
      sim.checks().afterStep(node);
      storage.takeLastSnapshot(pipeline);
      storage.digests().storeLast(pipeline);
      markComplete();
      throw new SimulatedCrash(false);
    }
  }

  /** The last step of an orderly stop. */
  void markComplete() {
    keeper.onStopped(journal);
  }

  /** Checks the records of a duty cycle that is not over yet. */
  void checkTimestamps() {
    timestamps.afterCycle();
  }

  void shutDownAfter(int cycles) {
    cyclesToShutdown = cycles;
  }

  private void pollIntake() {
    pipeline.intake().poll(limit -> poll(StreamType.INGRESS, limit), INGRESS_LIMIT);
  }

  private void runStages() {
    sim.injector().beforeStep(node);
    if (node.isObserver() && !sim.faults().isHealed() && random.below(OBSERVERS_LIFE) == 0) {
      throw new SimulatedCrash(random.happens(0.2));
    }
    poll(StreamType.CONTROL, CONTROL_LIMIT);
    if (pipeline.isAwaitingPeers() || random.happens(0.8)) { // as in production, acks can wait
      poll(StreamType.ACKS, CONTROL_LIMIT);
    }
    poll(StreamType.CATCH_UP, RECORD_LIMIT);
    poll(StreamType.RECORDS, RECORD_LIMIT);
    boolean isGrouping = pipeline.isGrouping();
    if (isGrouping) {
      pollIntake();
    }
    pipeline.onDuty(readClock());
    apply();
    embedded.step();
    streams.receiveClients(adapters.isReceivingClients(node.monotonicNs()));
    if (!isGrouping) {
      pollIntake();
    }
    if (pipeline.isDutyDue()) {
      pipeline.onDuty(readClock());
    }
    // In production, the thread also wakes once a second, which is what links wait for.
    if (pipeline.takeFsyncRequest(node.monotonicNs())
        || (link().isPresent() && random.happens(0.02))) {
      fsyncThread.wake();
    }
    if (pipeline.isDiskHung()) {
      sim.reach(Situation.HUNG_FSYNC);
    }
    adapters.registration().onDuty(streams.control(), node.monotonicNs());
    if (adapters.registration().isRegistered()) {
      adapters.heartbeats().onDuty(streams.control(), node.monotonicNs());
    }
    apply();
    storage.stopIfRepairIsDue();
    if (pipeline.joinProgress().isJoining() && random.happens(0.1)) {
      sim.event(node.name(), "is joining: " + pipeline.joinProgress().sample().phase());
    }
  }

  /** Gives some background threads a turn. Further duty cycles run during their fsyncs. */
  void runBackgroundThreads() {
    if (random.happens((double) sim.parameters().stepNs() / sim.parameters().writeBackNs())) {
      node.disk().writeBack();
    }
    if (node.threads().isWritingInBackground()) {
      node.run(SimThreads.Name.JOURNAL_FSYNC, () -> fsyncThread.run(pipeline.fsyncs()));
      if (!pipeline.keptRegister().isForced() && random.happens(0.5)) {
        node.run(SimThreads.Name.VIEW_FSYNC, pipeline.keptRegister()::flush);
      }
      if (random.happens(0.2)) {
        node.run(SimThreads.Name.KEEPER, keeper::flush);
      }
    }
    double share = sim.parameters().storage().threadShare();
    int usualTurns = random.happens(share) ? 1 : 0;
    for (long turns = node.threads().outputTurns(sim.nowNs(), usualTurns); turns > 0; turns--) {
      node.run(SimThreads.Name.OUTPUTS, storage::runOutputThread);
    }
    // Making room matters only in the few steps during which a copy is incomplete.
    boolean hasTurn = random.happens(share) || node.disk().isNearlyFull();
    if (hasTurn && node.threads().isTakingSnapshots(sim.nowNs())) {
      node.run(SimThreads.Name.SNAPSHOTS, storage::runSnapshotThread);
    }
    if (random.happens(UPKEEP_SHARE)) {
      node.run(SimThreads.Name.UPKEEP, () -> storage.digests().onDuty(pipeline));
    }
  }

  private void apply() {
    if (node.threads().isApplying() && sim.injector().isApplying(node)) {
      long position = outputPosition();
      long applied = pipeline.applied();
      pipeline.apply();
      if (pipeline.applied() > applied) {
        sim.faults().splits().onApplied(node);
      }
      long published = outputPosition();
      if (applied >= lastAtStart && published > position) {
        StorageChecks.onPublished(node, published);
      }
      node.points().pass();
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

  void die() {
    nic.die(random, sim.nowNs());
    link().ifPresent(link -> link.disconnect(node));
    pipeline.close();
    if (!node.points().hasCrashed()) {
      embedded.onStop();
    }
  }

  StorageTasks storage() {
    return storage;
  }

  SimFsyncThread fsyncThread() {
    return fsyncThread;
  }

  Durability durability() {
    return durability;
  }

  DurabilityChecks durabilityChecks() {
    return durabilityChecks;
  }

  HostClocks clocks() {
    return clocks;
  }

  Journal journal() {
    return journal;
  }

  NodeTrace trace() {
    return trace;
  }

  Node pipeline() {
    return pipeline;
  }

  SimInterface nic() {
    return nic;
  }

  SimStreams streams() {
    return streams;
  }

  NodeAdapters adapters() {
    return adapters;
  }

  EmbeddedClient embedded() {
    return embedded;
  }
}
