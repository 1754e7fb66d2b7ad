package io.hotpair.engine.replica;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.counters.NodeCounters;
import io.hotpair.engine.internal.counters.WaitTimes;
import io.hotpair.engine.internal.host.ClockNotices;
import io.hotpair.engine.internal.host.HostClocks;
import io.hotpair.engine.internal.host.HostProcess;
import io.hotpair.engine.internal.host.NetworkWarnings;
import io.hotpair.engine.internal.host.OtherClusters;
import io.hotpair.engine.internal.host.OtherVersions;
import io.hotpair.engine.internal.node.FollowedRegister;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.NodeClocks;
import io.hotpair.engine.internal.session.LinkSession;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.status.DiskProbe;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.protocol.replica.ReplicaRole;
import io.hotpair.journal.ChronicleJournal;
import io.hotpair.journal.Membership;
import io.hotpair.transport.ClusterId;
import io.hotpair.transport.FrameRejections;
import io.hotpair.transport.IngressHandler;
import io.hotpair.transport.MediaDriverLauncher;
import io.hotpair.transport.NodeHandlers;
import io.hotpair.transport.NodeTransport;
import io.hotpair.transport.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A replica of the embedding engine: one of the two hot nodes. Launched with a {@link
 * ReplicaContext}, it recovers its journal, finds its place with the help of the watchdog, and
 * carries the engine's {@link io.hotpair.engine.service.ReplicatedService} until it is closed.
 *
 * <p>Any thread may call its methods.
 */
public final class Replica implements AutoCloseable {
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final Node node;
  private final ChronicleJournal journal;
  private final MediaDriverLauncher driver;
  private final NodeSnapshots snapshots;
  private final FailureLatch failure;
  private NodeOutputs outputs;
  private ReplicaThreads threads;

  private Replica(ReplicaContext context) {
    EventLog log = context.eventLog();
    if (context.isOwnEventLog()) {
      opened(log);
    }
    failure =
        new FailureLatch(
            new HistoryKeeper(context.directory(), log, context.failureHandler()),
            new NetworkWarnings(log)::add);
    try {
      journal = opened(ChronicleJournal.open(context.journalContext()));
      log.event(
          "recovered", "lastEpoch", journal.epochs().lastEpoch(), "held", journal.lastSequence());
      snapshots = opened(new NodeSnapshots(context, journal));
      SnapshotFile base = snapshots.newest();
      driver = driver(context, failure);
      TransportPeerOutput output = new TransportPeerOutput(context.nodeId(), driver::invoke);
      HostClocks clocks = new HostClocks(context.nodeId());
      EpochNanoClock epochClock = context.clockOr(clocks);
      node = recover(context, log, base, output, epochClock);
      start(context, log, failure, output, clocks, epochClock);
    } catch (RuntimeException e) {
      close();
      throw e;
    } catch (OutOfMemoryError e) {
      close();
      throw context.outOfMemory(e);
    }
  }

  /**
   * Starts a replica. It returns once the journal is recovered and the network is open; the
   * replica's place comes later, from the watchdog.
   *
   * @param context what to run; concluded here.
   * @return the running replica.
   * @throws io.hotpair.engine.config.SettingsException if a setting cannot be used.
   * @throws io.hotpair.journal.JournalException if the journal cannot be opened.
   * @throws io.hotpair.transport.TransportException if the network cannot be opened.
   */
  public static Replica launch(ReplicaContext context) {
    return new Replica(context.conclude());
  }

  /**
   * A way in for the engine that embeds this replica; a session of its own, to be closed when it is
   * no longer used.
   *
   * @param answers called by the thread that applies, as the service is; must not block.
   * @return the ingress, for one thread.
   */
  public InProcessIngress ingress(InProcessAnswers answers) {
    long sessionId = ThreadLocalRandom.current().nextLong(LinkSession.END_OF_IDS, 0);
    return node.inProcessIngress(sessionId, answers, driver::wake);
  }

  /**
   * Does one round of all duties, where {@link ReplicaContext#drivenByCaller} was said. One thread.
   *
   * @return how much was done; 0 if the caller may idle.
   * @throws IllegalStateException if the replica has threads of its own.
   */
  public int doWork() {
    return threads.doWork();
  }

  /**
   * This node's role. It may have changed by the time it is read.
   *
   * @return role.
   */
  public ReplicaRole role() {
    return node.sharedRole().role().told();
  }

  /**
   * Sequence of the last record in this node's journal.
   *
   * @return 0 if there is none.
   */
  public long held() {
    return journal.lastSequence();
  }

  /**
   * Sequence of the last record that was applied on this node.
   *
   * @return 0 if there is none.
   */
  public long applied() {
    return node.applied();
  }

  /**
   * The number of this process's start, which the watchdog gives it.
   *
   * @return incarnation; 0 until the watchdog has let it in.
   */
  public long incarnation() {
    return node.sharedRole().incarnation();
  }

  /**
   * Directory of the media driver, in which the counters are.
   *
   * @return the directory's name.
   */
  public String driverDirectory() {
    return driver.directory();
  }

  /** Stops the threads, closes the network, then the journal. */
  @Override
  public void close() {
    while (!resources.isEmpty()) {
      CloseHelper.quietClose(resources.pop());
    }
  }

  /** Has it say nothing more to anybody, nor leave a last snapshot, as a process that is killed. */
  void fallSilent() {
    failure.silence();
  }

  private MediaDriverLauncher driver(ReplicaContext context, FailureLatch failure) {
    HostProcess process = context.process();
    if (process == null) {
      return opened(context.host().driver().forNode(context.nodeId(), failure::onError));
    }
    opened(process.listen(failure::onError));
    return process.driver();
  }

  /** The node on what its directory has: its journal, and a snapshot that the journal continues. */
  private Node recover(
      ReplicaContext context,
      EventLog log,
      SnapshotFile base,
      TransportPeerOutput output,
      EpochNanoClock epochClock) {
    Node recovered =
        opened(
            new Node(
                context.nodeSettings(),
                journal,
                snapshots.depot(),
                context.service(),
                output,
                new LoggedNodeEvents(
                    log,
                    snapshots::onInstalled,
                    context.stageObserver(),
                    waitTimes(context, log),
                    context.roles()),
                new NodeClocks(epochClock, SystemNanoClock.INSTANCE)));
    if (context.isObserver()) {
      recovered.observe();
    }
    outputs = opened(NodeOutputs.open(context, recovered, driver::wake));
    if (base != null) {
      recovered.startFrom(base);
      log.event("restored", "sequence", base.sequence(), "snapshot", base.path().toString());
    }
    return recovered;
  }

  /** Opens the network, and starts the threads. */
  private void start(
      ReplicaContext context,
      EventLog log,
      FailureLatch failure,
      TransportPeerOutput output,
      HostClocks clocks,
      EpochNanoClock epochClock) {
    int nodeId = context.nodeId();
    NanoClock clock = SystemNanoClock.INSTANCE;
    Membership membership = Membership.open(context.directory());
    FollowedRegister register = new FollowedRegister(membership.registerId());
    ClusterId cluster = new ClusterId(new OtherClusters(log));
    if (membership.clusterId() != ClusterId.UNKNOWN) {
      cluster.set(membership.clusterId());
    }
    Registration registration =
        new Registration(
            ProcessClaim.of(context, journal, membership),
            membership,
            register,
            cluster,
            node,
            log,
            context.isInTest() ? 0 : Registration.LISTENING_NS);
    PeerAdapter adapter =
        new PeerAdapter(nodeId, node, register, registration::onWelcome, clocks, clock);
    IngressHandler clients =
        context.isObserver()
            ? new ObserverIngress(node)
            : clients(context, adapter, registration, output);
    Topology topology = context.host().topology();
    NodeTransport transport =
        opened(
            onDriver(
                context,
                () ->
                    NodeTransport.launch(
                        driver.aeron(),
                        topology,
                        nodeId,
                        new NodeHandlers(adapter, adapter, adapter, clients),
                        new FrameRejections(new OtherVersions(log.notices())),
                        cluster,
                        driver.speakers())));
    output.open(transport, node.protocol());
    node.sharedRole().limitClients(driver::lackForClients);
    node.ingress().limitClients(driver::lackForClients);
    for (LinkSource link : context.isObserver() ? List.<LinkSource>of() : context.links()) {
      node.linkTo(
          link.name(),
          opened(
              onDriver(
                  context, () -> new FollowedLink(link, context.clusterName(), driver.aeron()))));
    }
    MembershipAgent keeper =
        new MembershipAgent(membership, register, node, journal, failure, clock);
    HeartbeatSender heartbeats =
        new HeartbeatSender(
            nodeId,
            topology.nodeIds().stream().mapToInt(id -> id).filter(id -> id != nodeId).toArray(),
            node,
            journal,
            context.heartbeatIntervalNs(),
            register,
            membership,
            keeper,
            clocks,
            new ClockNotices(log.notices(), clocks, topology));
    NodeCounters counters = opened(onDriver(context, () -> counters(context)));
    ReplicaAgent sequencing =
        new ReplicaAgent(
            driver,
            transport,
            node,
            journal,
            heartbeats,
            registration,
            counters,
            snapshots,
            new RoleNotices(log.notices(), topology.watchdogs()),
            failure,
            clock);
    // Closed once no thread touches the state any more, and before anything else is closed.
    opened(() -> logStop(log, node));
    opened(() -> takeLastSnapshot(failure));
    threads = opened(new ReplicaThreads(context, driver, failure));
    threads.startDuties(sequencing, new ApplyAgent(node, failure, log));
    BackgroundWork background = new BackgroundWork(context, log, failure, threads);
    background.holdLifelines(cluster, node.sharedRole(), driver.keys());
    background.keepMembership(keeper);
    background.keepSnapshots(snapshots, node);
    background.serveOutputs(outputs);
    background.tellRoles(node);
    background.rehearse(epochClock, node.sharedRole());
    background.keepJournal(journal);
    threads.startInBackground(
        new DiskProbe(context.directory(), counters.diskWaitsSinceNs(), log.notices()),
        DiskProbe.IDLE_NS);
    opened(
        ProcessFile.write(
            context.settings(), "node-" + nodeId, driver.directory(), group(context), log));
  }

  /** A node whose times cannot be shown serves all the same. */
  private LongConsumer waitTimes(ReplicaContext context, EventLog log) {
    Path counters = Path.of(driver.directory());
    try {
      return opened(WaitTimes.create(counters, "node-" + context.nodeId(), group(context)))::add;
    } catch (IOException e) {
      log.event("notShown", "file", e.getMessage());
      return ns -> {};
    }
  }

  /** By which the node's counters are told apart, where the driver has those of several. */
  private static String group(ReplicaContext context) {
    return context.process() == null ? "" : context.clusterName();
  }

  private IngressHandler clients(
      ReplicaContext context,
      PeerAdapter adapter,
      Registration registration,
      TransportPeerOutput output) {
    UnservedIngress clients =
        new UnservedIngress(
            adapter,
            context.clusterName(),
            opened(new UnservedClients(output::openAnswers)),
            output::hearClients,
            SystemNanoClock.INSTANCE,
            context.eventLog());
    registration.tell(clients);
    return clients;
  }

  /** Uses the media driver's client, which others of this process may be using, too. */
  private static <T> T onDriver(ReplicaContext context, Callable<T> work) {
    return context.process() == null ? HostProcess.inPlace(work) : context.process().call(work);
  }

  private NodeCounters counters(ReplicaContext context) {
    int nodes = context.host().topology().nodeIds().size();
    return new NodeCounters(driver.aeron(), context.nodeId(), group(context), nodes);
  }

  private void takeLastSnapshot(FailureLatch failure) {
    if (!failure.hasFailed()) {
      snapshots.takeLast(node);
    }
  }

  private static void logStop(EventLog log, Node node) {
    log.event(
        "stopped",
        "applied",
        node.applied(),
        "digest",
        Long.toHexString(node.replicated().digest()));
  }

  private <T extends AutoCloseable> T opened(T resource) {
    resources.push(resource);
    return resource;
  }
}
