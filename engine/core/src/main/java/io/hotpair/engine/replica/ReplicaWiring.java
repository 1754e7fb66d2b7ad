package io.hotpair.engine.replica;

import io.hotpair.engine.config.WarmUpMode;
import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.adapter.AdapterParts;
import io.hotpair.engine.internal.adapter.AdapterSettings;
import io.hotpair.engine.internal.adapter.MembershipKeeper;
import io.hotpair.engine.internal.adapter.NodeAdapters;
import io.hotpair.engine.internal.adapter.RegistrationTimings;
import io.hotpair.engine.internal.adapter.TransportPeerOutput;
import io.hotpair.engine.internal.counters.NodeCounters;
import io.hotpair.engine.internal.counters.WaitTimes;
import io.hotpair.engine.internal.host.ClockNotices;
import io.hotpair.engine.internal.host.DriverFactory;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.host.OtherClusters;
import io.hotpair.engine.internal.host.OtherVersions;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.status.DiskProbe;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.membership.ProtocolSettings;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.NodeSettings;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.streams.NodeHandlers;
import io.hotpair.transport.streams.NodeTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Wires a {@link Replica} together on top of its opened storage: the media driver, the node, the
 * network and the threads. Everything is added to the replica's resources, which are closed in
 * reverse order, so the order of the steps matters.
 */
final class ReplicaWiring {
  private final ReplicaContext context;
  private final ReplicaSettings settings;
  private final EventLog log;
  private final FailureLatch failure;
  private final ReplicaResources resources;
  private final NodeStorage files;
  private final ChronicleJournal journal;
  private final NodeSnapshots snapshots;
  private final MediaDriverLauncher driver;
  private final TransportPeerOutput output;
  private final HostClocks clocks;
  private final EpochNanoClock epochClock;
  private final RoleAgent roles;
  private final Node node;

  /** Opens the media driver and creates the node. {@code roles} is null without a role listener. */
  ReplicaWiring(
      ReplicaContext context,
      ReplicaResources resources,
      NodeStorage files,
      FailureLatch failure,
      RoleAgent roles) {
    this.roles = roles;
    this.context = context;
    this.resources = resources;
    this.files = files;
    this.failure = failure;
    settings = context.checked;
    log = context.eventLog;
    journal = files.journal;
    snapshots = files.snapshots;
    driver = openDriver();
    output = new TransportPeerOutput(settings.nodeId, driver::invoke);
    clocks = new HostClocks(settings.nodeId);
    epochClock =
        context.clock == null ? clocks : new GuardedClock(context.clock, new IsolatedFaults(log));
    node = opened(newNode());
    context.onServiceStarted.accept(context.service);
  }

  Node node() {
    return node;
  }

  MediaDriverLauncher driver() {
    return driver;
  }

  private MediaDriverLauncher openDriver() {
    if (context.process == null) {
      DriverFactory drivers = settings.host.driver();
      return opened(
          context.isScratch
              ? drivers.forScratchNode(failure::onError)
              : drivers.forNode(settings.nodeId, failure::onError));
    }
    opened(context.process.listen(failure::onError));
    return context.process.driver();
  }

  private Node newNode() {
    ProtocolSettings protocol =
        context.isInTest ? ProtocolSettings.DEFAULT.withoutSettling() : ProtocolSettings.DEFAULT;
    // For measurements, a service can implement StageObserver to observe the pipeline's stages.
    StageObserver stages =
        !context.isScratch && context.service instanceof StageObserver own
            ? own
            : StageObserver.NONE;
    return new Node(
        new NodeSettings(settings.nodeId, protocol, settings.pipeline),
        context.service,
        new NodePorts(
            journal,
            snapshots.transfers(),
            output,
            new LoggedNodeEvents(log, snapshots::onInstalled, stages, waitTimes(), roles),
            new NodeClocks(epochClock, SystemNanoClock.INSTANCE)));
  }

  /**
   * Restores the node's snapshot, opens the network and starts the threads.
   *
   * @param onThreads receives the threads before any of them starts, because a callback on one of
   *     them may close the replica.
   */
  void start(StorageHealth storage, StorageRepair repair, Consumer<ReplicaThreads> onThreads) {
    if (settings.isObserver) {
      node.observe();
    }
    if (context.isScratch) {
      node.markAllAsPossibleRepeats();
    }
    NodeOutputs outputs = NodeOutputs.open(context, files, node, driver::wake, storage);
    restoreSnapshot();
    Topology topology = settings.host.topology();
    NodeDirectory directory = new NodeDirectory(settings.directory, journal);
    MembershipKeeper keeper = new MembershipKeeper(directory, node);
    ClusterId cluster = new ClusterId(new OtherClusters(log));
    NodeAdapters adapters = opened(newAdapters(directory, keeper, cluster));
    NodeTransport transport = connect(adapters.handlers(), cluster);
    int nodes = topology.nodeIds().size();
    NodeCounters counters =
        openOnDriver(() -> new NodeCounters(driver.aeron(), settings.nodeId, group(), nodes));
    node.protocol().peers().expect(topology.nodeIds());
    Upkeep upkeep = new Upkeep(settings, journal, node, log, storage);
    ReplicaAgent sequencing =
        new ReplicaAgent(
            driver,
            transport,
            node,
            journal,
            adapters,
            clocks,
            new ClockNotices(log.notices(), clocks, topology),
            counters,
            () -> upkeep.show(counters, snapshots.newest()),
            repair.trigger(node, files),
            new RoleNotices(log.notices(), topology.watchdogs()),
            failure);
    Agent warmUp = newWarmUp();
    // These three run at close, after the threads have stopped and before the earlier resources are
    // closed.
    opened(this::logStop);
    opened(this::takeLastSnapshot);
    opened(node::endInProcess); // in case a duty thread is in System.exit, and so never ends
    ReplicaThreads threads =
        opened(new ReplicaThreads(context, driver, failure, new Duties(node, failure)));
    onThreads.accept(threads);
    threads.startDuties(sequencing, new ApplyAgent(node, failure, log));
    startBackground(threads, outputs, cluster, directory, keeper, upkeep, counters);
    if (warmUp != null) {
      threads.startInBackground(warmUp, ReplicaThreads.UPKEEP_IDLE_NS);
    }
    if (!context.isScratch) {
      opened(ProcessFile.write(settings.all, name(), driver.directory(), group(), log));
    }
  }

  /**
   * Returns the agent that warms up this node, or null if the node is in a test or has no warm-up.
   */
  private Agent newWarmUp() {
    if (context.isInTest) {
      node.sharedRole().onWarm();
      return null;
    }
    Path stage = settings.directory.resolve("rehearsal");
    WarmUpMode mode = settings.isObserver ? WarmUpMode.OFF : settings.warmUp;
    // This closes after the node's threads, so waiting for it does not delay a failover.
    DataPathWarmUp dataPath = opened(new DataPathWarmUp(context, node, journal, stage));
    return new WarmUpAgent(stage, epochClock, node.sharedRole(), log, mode, dataPath::run);
  }

  private void restoreSnapshot() {
    SnapshotFile base = files.base;
    if (base != null) {
      node.startFrom(base);
      log.event("restored", "sequence", base.sequence(), "snapshot", base.path().toString());
    }
  }

  private NodeAdapters newAdapters(
      NodeDirectory directory, MembershipKeeper keeper, ClusterId cluster) {
    StoredViewFile file = StoredViewFile.open(settings.directory);
    node.keep(new StoredRegister(keeper.register(), file, file.found(), file.foundNewcomer()));
    RegistrationTimings timings = RegistrationTimings.DEFAULT;
    return new NodeAdapters(
        new AdapterSettings(
            settings.clusterName,
            settings.host.topology().nodeIds(),
            settings.heartbeatIntervalNs,
            context.isInTest ? timings.withoutDiscovery() : timings),
        directory.registrationRequest(settings, context.systemRoot),
        new AdapterParts(
            node,
            journal,
            keeper,
            output,
            cluster,
            clocks,
            SystemNanoClock.INSTANCE,
            AdapterLog.of(log)),
        (primaryId, sequence) -> {
          throw new DivergenceException(settings.nodeId, primaryId, sequence);
        });
  }

  private NodeTransport connect(NodeHandlers handlers, ClusterId cluster) {
    NodeTransport transport =
        openOnDriver(
            () ->
                NodeTransport.launch(
                    driver.aeron(),
                    settings.host.topology(),
                    settings.nodeId,
                    handlers,
                    new FrameRejections(new OtherVersions(log.notices())),
                    cluster,
                    driver.speakers()));
    transport.limitAnswers(driver);
    output.open(transport, node.protocol());
    node.sharedRole().limitClients(driver::lackForClients);
    if (!settings.isObserver) {
      for (LinkSubscriber.Source link : context.links) {
        node.linkTo(
            link.component() + "." + link.stream(),
            openOnDriver(() -> new LinkSubscriber(link, settings.clusterName, driver.aeron())));
      }
    }
    return transport;
  }

  /** Starts the background tasks, each on its own thread. */
  private void startBackground(
      ReplicaThreads threads,
      NodeOutputs outputs,
      ClusterId cluster,
      NodeDirectory directory,
      MembershipKeeper keeper,
      Upkeep upkeep,
      NodeCounters counters) {
    if (!settings.isObserver) {
      threads.startLivenessConnections(cluster, node.sharedRole());
    }
    threads.repeat(
        "hotpair-membership",
        () -> {
          keeper.flush();
          directory.forceIfDue();
          return 0;
        },
        ReplicaThreads.UPKEEP_IDLE_NS);
    threads.repeatIsolated("hotpair-upkeep", upkeep::doWork, ReplicaThreads.UPKEEP_IDLE_NS);
    snapshots.enableFor(node);
    threads.repeat("hotpair-snapshots", snapshots::doWork, ReplicaThreads.BACKGROUND_IDLE_NS);
    threads.startIsolated(outputs, ReplicaThreads.BACKGROUND_IDLE_NS);
    if (roles != null) {
      threads.startInBackground(roles, ReplicaThreads.BACKGROUND_IDLE_NS);
    }
    threads.startJournalTasks(journal);
    Agent probe = new DiskProbe(settings.directory, counters.diskWaitsSinceNs(), log.notices());
    threads.startIsolated(probe, DiskProbe.IDLE_NS);
  }

  /** Opens the file that publishes wait times. If that fails, the node serves without the file. */
  private LongConsumer waitTimes() {
    try {
      return opened(WaitTimes.create(Path.of(driver.directory()), name(), group()))::add;
    } catch (IOException e) {
      log.event("notShown", "file", e.getMessage());
      return ns -> {};
    }
  }

  private String name() {
    return "node-" + settings.nodeId;
  }

  /**
   * Returns the label that distinguishes this node's counters when several replicas share a driver.
   */
  private String group() {
    return context.process == null ? "" : settings.clusterName;
  }

  private void takeLastSnapshot() {
    // The service may have called System.exit in the middle of an operation.
    if (!failure.hasFailed() && !node.replicated().isInDoubt()) {
      snapshots.takeLast(node);
    }
  }

  private void logStop() {
    String digest = Long.toHexString(node.replicated().digest());
    log.event("stopped", "applied", node.applied(), "digest", digest);
  }

  /** Opens a resource through the Aeron client, which other replicas in this process may share. */
  private <T extends AutoCloseable> T openOnDriver(Supplier<T> opening) {
    return opened(context.process == null ? opening.get() : context.process.call(opening::get));
  }

  private <T extends AutoCloseable> T opened(T resource) {
    return resources.add(resource);
  }
}
