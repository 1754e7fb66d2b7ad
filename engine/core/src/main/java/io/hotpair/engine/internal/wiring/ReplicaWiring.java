package io.hotpair.engine.internal.wiring;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.adapter.AdapterSettings;
import io.hotpair.engine.internal.adapter.HeartbeatSender;
import io.hotpair.engine.internal.adapter.MembershipKeeper;
import io.hotpair.engine.internal.adapter.NodeAdapters;
import io.hotpair.engine.internal.adapter.Registration;
import io.hotpair.engine.internal.adapter.TransportPeerOutput;
import io.hotpair.engine.internal.counters.NodeCounters;
import io.hotpair.engine.internal.counters.NodeTimes;
import io.hotpair.engine.internal.duty.ApplyAgent;
import io.hotpair.engine.internal.duty.FailureLatch;
import io.hotpair.engine.internal.duty.FsyncAgents;
import io.hotpair.engine.internal.duty.NodeMonitor;
import io.hotpair.engine.internal.duty.ReplicaAgent;
import io.hotpair.engine.internal.duty.ReplicaThreads;
import io.hotpair.engine.internal.duty.StallMonitor;
import io.hotpair.engine.internal.duty.StallMonitor.Job;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.host.IsolatedFaults;
import io.hotpair.engine.internal.host.OtherClusters;
import io.hotpair.engine.internal.host.OtherVersions;
import io.hotpair.engine.internal.launch.DriverLaunch;
import io.hotpair.engine.internal.launch.ReplicaPlan;
import io.hotpair.engine.internal.launch.ReplicaResources;
import io.hotpair.engine.internal.launch.ReplicaSettings;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.internal.status.DiskProbe;
import io.hotpair.engine.internal.status.HeapProbe;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.status.ServiceBuild;
import io.hotpair.engine.internal.storage.DeletedFiles;
import io.hotpair.engine.internal.storage.LocalStorage;
import io.hotpair.engine.internal.storage.NodeDirectory;
import io.hotpair.engine.internal.storage.NodeOutputs;
import io.hotpair.engine.internal.storage.NodeSnapshots;
import io.hotpair.engine.internal.storage.NodeStorage;
import io.hotpair.engine.internal.storage.StoragePlan;
import io.hotpair.engine.internal.storage.StorageRepair;
import io.hotpair.engine.internal.storage.StoredViewFile;
import io.hotpair.engine.internal.storage.Upkeep;
import io.hotpair.engine.internal.text.Build;
import io.hotpair.engine.internal.threads.Activity;
import io.hotpair.engine.internal.threads.Interrupts;
import io.hotpair.engine.kernel.model.NodeDetails;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.NodeSetup;
import io.hotpair.engine.kernel.node.PeerHeartbeats;
import io.hotpair.engine.kernel.node.membership.FollowedRegister;
import io.hotpair.engine.kernel.node.membership.StoredRegister;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.NodeSettings;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.outputs.LinkHolds;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.StateRestorer;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.pipeline.NamedIngress;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverLauncher;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.streams.NodeHandlers;
import io.hotpair.transport.streams.NodeTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Wires a replica together: its storage, the media driver, the node, the network and the threads.
 * Everything is added to the replica's resources, which are closed in reverse order, so the order
 * of the steps matters.
 */
public final class ReplicaWiring {
  private final ReplicaPlan plan;
  private final ReplicaSettings settings;
  private final HostProcess process;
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
  private final NodeDirectory directory;
  private final Activity activity = new Activity();
  private final LinkHolds holds;
  private final NodeSetup.OutputPorts outputPorts;
  private final Node node;
  private final Class<? extends ReplicatedService> serviceClass;
  private StoredViewFile viewFile;
  private DeletedFiles deleted;
  private StallMonitor stalls;
  private DiskProbe probe;

  /**
   * Opens the storage and the media driver, and creates the node. The service is then started, but
   * has no state yet.
   *
   * @param roles receives each installed view on the sequencing thread, or is null.
   */
  public ReplicaWiring(
      ReplicaPlan plan,
      ReplicaResources resources,
      FailureLatch failure,
      BiConsumer<NodeRole, View> roles) {
    this.plan = plan;
    this.resources = resources;
    this.failure = failure;
    settings = plan.settings();
    serviceClass = plan.application().service().getClass();
    process = plan.threading().process();
    log = plan.log();
    DriverLaunch launch = process == null ? opened(new DriverLaunch(this::launchDriver)) : null;
    LocalStorage storage = new LocalStorage(plan, launch == null ? process::driver : launch::await);
    files = opened(new StorageRepair(StoragePlan.of(plan), storage).open());
    journal = storage.journal();
    snapshots = files.snapshots();
    log.event(
        "recovered",
        "lastEpoch",
        journal.epochs().lastEpoch(),
        "held",
        journal.lastSequence(),
        "build",
        Build.CURRENT);
    driver = openDriver(launch);
    // A dedicated apply thread must not wait for the driver, which the sequencing thread runs.
    Runnable sender = settings.host.threads().isShared() ? driver::send : driver::wake;
    output = new TransportPeerOutput(settings.nodeId, driver::invoke, sender);
    clocks = new HostClocks(settings.nodeId);
    epochClock =
        plan.application().clock() == null
            ? clocks
            : new GuardedClock(plan.application().clock(), new IsolatedFaults(log));
    directory = new NodeDirectory(settings.directory, journal);
    // No link reads from an observer, so an observer retains no outputs for links.
    holds =
        settings.isObserver
            ? LinkHolds.NONE
            : new LinkHolds(plan.application().feeding(), this::onUndeclaredLink);
    outputPorts = NodeOutputs.ports(files, holds, this::onLaggingFeed);
    node = opened(newNode(roles));
  }

  public Node node() {
    return node;
  }

  /** Returns how the node reads a peer's snapshot (S8, S12). */
  public StateRestorer restorer() {
    StateRestorer inPlace = files.snapshots().checkedInPlace();
    CheckedServiceFactory factory = plan.application().factory();
    return factory == null ? inPlace : factory.restorer(inPlace);
  }

  public MediaDriverLauncher driver() {
    return driver;
  }

  public ChronicleJournal journal() {
    return journal;
  }

  public boolean hasRecordsToReplay() {
    return files.hasRecordsToReplay();
  }

  public EpochNanoClock epochClock() {
    return epochClock;
  }

  /** Returns the monitor of this replica's threads, or null before {@link #start}. */
  public StallMonitor stalls() {
    return stalls;
  }

  public InProcessIngress ingress(InProcessAnswers answers) {
    return node.inProcess().open(newSessionId(), new GuardedAnswers(answers, log), driver::wake);
  }

  public NamedIngress ingress(SessionName name, InProcessAnswers answers) {
    return node.inProcess()
        .openNamed(newSessionId(), name, new GuardedAnswers(answers, log), driver::wake);
  }

  private void onUndeclaredLink(String stream) {
    NoticeCode code = NoticeCode.LINK_UNDECLARED;
    String state =
        "A link reads the stream '" + stream + "', but this node's configuration lacks it. ";
    log.notices()
        .raise(code, "undeclaredLink." + stream, code.impact() + " " + state + code.action());
  }

  private static long newSessionId() {
    return ThreadLocalRandom.current().nextLong(LinkSession.END_OF_IDS, 0);
  }

  private MediaDriverLauncher launchDriver() {
    return plan.profile().driver().apply(settings, failure::onError);
  }

  private MediaDriverLauncher openDriver(@Nullable DriverLaunch launch) {
    if (launch != null) {
      return opened(launch).await(); // added again, so that the driver closes before the storage
    }
    opened(process.listen(failure::onError));
    return process.driver();
  }

  private Node newNode(BiConsumer<NodeRole, View> roles) {
    StageObserver stages = plan.application().stages();
    return new Node(
        new NodeSettings(
            settings.nodeId,
            plan.profile().protocol().with(settings.timeouts, settings.probation()),
            settings.pipeline),
        plan.application().service(),
        new NodePorts(
            journal,
            snapshots.transfers(),
            output,
            new LoggedNodeEvents(log, snapshots::onInstalled, stages, times(), roles),
            new NodeClocks(epochClock, SystemNanoClock.INSTANCE)),
        new NodeSetup(
            settings.isObserver,
            settings.host.topology().nodeIds(),
            openRegister(),
            outputPorts,
            settings.sites));
  }

  private StoredRegister openRegister() {
    viewFile = opened(StoredViewFile.open(settings.directory));
    return new StoredRegister(
        new FollowedRegister(directory.registerId()),
        viewFile,
        viewFile.found(),
        viewFile.foundNewcomer());
  }

  /**
   * Restores the node's snapshot, opens the network and starts the threads.
   *
   * @param onRestored runs before the network is opened.
   */
  public ReplicaThreads start(PeerHeartbeats.DivergenceHandler onDivergence, Runnable onRestored) {
    NodeOutputs outputs = new NodeOutputs(files, node, outputPorts);
    files.restore(node);
    onRestored.run();
    Topology topology = settings.host.topology();
    ClusterId cluster = new ClusterId(new OtherClusters(log));
    MembershipKeeper keeper = new MembershipKeeper(directory, node, cluster);
    NodeAdapters adapters = opened(newAdapters(keeper, onDivergence));
    NodeTransport transport = connect(adapters.handlers(), cluster);
    NodeCounters counters =
        openOnDriver(() ->
            new NodeCounters(driver.aeron(), settings.nodeId, group(), topology.nodeIds(), holds));
    Upkeep upkeep = new Upkeep(settings, files, node, log);
    NodeMonitor monitor = new NodeMonitor(plan, node, files, clocks, counters, upkeep, activity);
    FsyncAgents fsyncs = new FsyncAgents(node, driver::wake, plan.profile().isScratch(), failure);
    Agent sequencing =
        new ReplicaAgent(driver, transport, node, fsyncs, adapters, monitor, failure);
    // These run at close, after the threads have stopped and before the earlier resources are
    // closed.
    opened(this::logStop);
    opened(() -> markComplete(keeper));
    deleted = new DeletedFiles(files, directory, viewFile);
    opened(this::storeLastState);
    opened(deleted::finish);
    opened(node.inProcess()::end); // in case a duty thread is in System.exit, and so never ends
    ReplicaThreads threads = opened(new ReplicaThreads(plan, driver, failure, node, activity));
    stalls =
        new StallMonitor(
            settings.stallTimeoutNs, node.sharedRole()::isStopped, counters::stalls, log);
    collectStartupGarbage();
    threads.startFsyncs(fsyncs);
    threads.startDuties(sequencing, new ApplyAgent(node, failure, log), stalls);
    if (!settings.isObserver) {
      threads.startLivenessConnections(cluster, node.sharedRole());
    }
    startStorageTasks(threads, outputs, keeper, upkeep);
    probe = new DiskProbe(settings.directory, counters.diskWaitsSinceNs(), log.notices());
    threads.startIsolated(probe, DiskProbe.IDLE_NS);
    return threads;
  }

  /**
   * Lets the heap checks start from a measurement. With a generational collector, the first
   * collection under load would also copy the startup's objects, which can take 60 ms. A full one
   * must end before the node can join a view. In a shared process, it could stop components that
   * are already serving.
   */
  private void collectStartupGarbage() {
    CheckedServiceFactory factory = plan.application().factory();
    if (factory != null && factory.isOfCommand() && plan.threading().process() == null) {
      System.gc();
    }
  }

  private void onLaggingFeed() {
    activity.onWork();
    driver.wake();
  }

  /** Writes the file through which the operator's commands find this replica. */
  public void showToTools() {
    ServiceBuild service = ServiceBuild.of(serviceClass, node.applicable().service());
    probe.watch(
        opened(ProcessFile.write(settings.all, name(), service, driver.directory(), group(), log)));
  }

  private NodeAdapters newAdapters(
      MembershipKeeper keeper, PeerHeartbeats.DivergenceHandler onDivergence) {
    AdapterSettings own =
        new AdapterSettings(
            settings.clusterName,
            settings.host.topology().nodeIds(),
            settings.heartbeatIntervalNs,
            plan.profile().registration());
    RegistrationRequest request =
        directory
            .registrationRequest(settings, plan.profile().systemRoot())
            .with(NodeDetails.of(node.protocol().sites().configured(), files.abandonedEnd()));
    Registration registration =
        new Registration(own, request, node, journal, keeper, AdapterLog.of(log));
    HeartbeatSender heartbeats = new HeartbeatSender(own, node, journal, keeper, clocks);
    return new NodeAdapters(node, registration, heartbeats, output, clocks, onDivergence);
  }

  private NodeTransport connect(NodeHandlers handlers, ClusterId cluster) {
    NodeTransport transport =
        openOnDriver(() ->
            new NodeTransport(
                driver,
                settings.host.topology(),
                settings.nodeId,
                handlers,
                new FrameRejections(new OtherVersions(log.notices())),
                cluster));
    output.open(transport, node.protocol());
    node.host().limitClients(driver::lackForClients);
    if (!settings.isObserver) {
      for (ReplicaPlan.Link link : plan.application().links()) {
        LinkWire wire = openOnDriver(() -> new LinkWire(link, settings, driver.aeron()));
        node.links().add(link.component() + "." + link.stream(), wire.subscriber());
      }
    }
    return transport;
  }

  /** Starts the background tasks, each on its own thread. */
  private void startStorageTasks(
      ReplicaThreads threads, NodeOutputs outputs, MembershipKeeper keeper, Upkeep upkeep) {
    threads.repeat(
        "hotpair-membership",
        () -> {
          keeper.flush();
          return 0;
        },
        ReplicaThreads.UPKEEP_IDLE_NS);
    if (!node.links().isEmpty()) {
      LinkTasks links = new LinkTasks(node.links(), settings.directory, log);
      threads.repeat("hotpair-links", links::doWork, ReplicaThreads.UPKEEP_IDLE_NS);
    }
    HeapProbe heap = HeapProbe.ofThisJvm(log.notices(), snapshots::currentLength);
    threads.repeatIsolatedOnActivity(
        "hotpair-upkeep",
        () -> {
          heap.check();
          return upkeep.doWork();
        },
        ReplicaThreads.UPKEEP_IDLE_NS);
    snapshots.enableFor(node);
    stalls.watch(Job.SNAPSHOTS, snapshots.pulse(), () -> snapshots.position(node), () -> "");
    threads.repeatOnActivity("hotpair-snapshots", this::workOnSnapshots);
    threads.startIsolatedOnActivity(outputs, ReplicaThreads.BACKGROUND_IDLE_NS);
    threads.startPageToucher(journal);
    threads.startIsolatedOnActivity(deleted, ReplicaThreads.UPKEEP_IDLE_NS);
  }

  /** Even a lack of memory stops the node if it has left the state half restored (S11). */
  private int workOnSnapshots() {
    try {
      return snapshots.doWork();
    } catch (Error e) {
      if (snapshots.isRestoreUnfinished()) {
        failure.fail(e);
      }
      throw e;
    }
  }

  /** Opens the file that publishes latencies. If that fails, the node serves without the file. */
  private NodeTimes times() {
    try {
      return opened(NodeTimes.create(Path.of(driver.directory()), name(), group()));
    } catch (IOException e) {
      log.event("notShown", "file", e.getMessage());
      return NodeTimes.unpublished();
    }
  }

  private String name() {
    return "node-" + settings.nodeId;
  }

  /**
   * Returns the label that distinguishes this node's counters when several replicas share a driver.
   */
  private String group() {
    return process == null ? "" : settings.clusterName;
  }

  private void storeLastState() {
    // The service may have called System.exit in the middle of an operation.
    if (!failure.hasFailed() && !node.replicated().isInDoubt()) {
      snapshots.takeLast(node);
      files.digests().storeLast(node);
    }
  }

  /** Even a failed node has lost nothing, provided that its journal can be fsynced. */
  private void markComplete(MembershipKeeper keeper) {
    try {
      Interrupts.deferredDuring(() -> {
        keeper.onStopped(journal);
        return null;
      });
    } catch (JournalException e) {
      // Closing the journal reports a failed disk. Without the mark, a cold start assumes a loss.
    }
  }

  private void logStop() {
    String digest = Long.toHexString(node.replicated().digest());
    log.event("stopped", "applied", node.applied(), "digest", digest);
  }

  /** Opens a resource through the Aeron client, which other replicas in this process may share. */
  private <T extends AutoCloseable> T openOnDriver(Supplier<T> opening) {
    return opened(process == null ? opening.get() : process.call(opening::get));
  }

  private <T extends AutoCloseable> T opened(T resource) {
    return resources.add(resource);
  }
}
