package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.Reached;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Trace;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.SimNetwork;
import io.hotpair.engine.lab.simulator.plan.RunLimits;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.service.UserService;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.lab.simulator.storage.SimHost;
import io.hotpair.engine.protocol.Member;
import io.hotpair.transport.frame.FrameRejections;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * The cluster, clients and network that a seed produces. A run has one such cluster, or the two of
 * a {@link SimSystem}.
 */
public final class SimRun {
  /** A node id that matches no node. */
  public static final int NOBODY = -1;

  /** In one of this many runs, all clients send queries. A named client always does. */
  private static final int ONE_WITH_QUERIES = 4;

  /** In one of this many runs, the cluster has an observer. */
  private static final int ONE_WITH_AN_OBSERVER = 4;

  /** One simulation run in nine mixes builds with different wire versions. */
  private static final int ONE_WITH_MIXED_WIRE = 9;

  /** In one of this many runs, the first client has a named session. */
  public static final int ONE_WITH_A_NAME = 5;

  public static final int SEED_WITH_A_NAME = 2;

  /** In one of this many runs, each launch of a node draws its own durability mode. */
  private static final int ONE_WITH_CHANGING_DURABILITY = 3;

  private static final long POLL_NS = 2_000_000;

  private final long seed;

  private final RunLimits limits;
  private final RunParameters parameters;
  private final Capacities capacities;
  private final Trace trace;
  private final UserService userService;
  private final BugInjector injector;
  private final SimNetwork network;
  private final History history = new History();
  private final FrameRejections rejections = new FrameRejections();
  private final ReceivedAnswers received = new ReceivedAnswers();
  private final TimestampCheck.Latest latestTimestamp = new TimestampCheck.Latest();
  private final SimRoutes routes = new SimRoutes(this);
  private final ClosedSessionChecks closedSessions = new ClosedSessionChecks(this);
  private final Checks checks;
  private final RecoveryChecks recovery;
  private final SimBuilds builds;
  private final List<SimNode> processes = new ArrayList<>();
  private final List<SimWatchdog> watchdogs = new ArrayList<>();
  private final SimTime time;
  private final String prefix;
  private final ClientProcess[] clients;
  private final FaultPlan faults;
  private final SimLiveness liveness;
  private final SimRandom others;
  private final boolean hasObserver;

  /** Draws the durability mode of each launch, or is null if the modes are fixed. */
  private final SimRandom modes;

  private final Endpoints endpoints;
  private final Map<String, Long> counts = new TreeMap<>();
  private final Reached reached = new Reached();
  private Violation caught;
  private int hosts;
  private long faultPhaseNs = Long.MAX_VALUE;
  private SimLink incomingLink;
  private SimLink outgoingLink;
  private int offered;

  /** Creates a run. The stress is null except in the search for an injected bug. */
  public SimRun(
      long seed,
      SimulationOptions options,
      RunLimits limits,
      RunParameters.Stress stress,
      BugInjector injector,
      Trace trace) {
    this(seed, new Setup(options, limits, stress, injector, trace), new SimTime(), "");
  }

  /** What all clusters of a run have in common. */
  record Setup(
      SimulationOptions options,
      RunLimits limits,
      RunParameters.Stress stress,
      BugInjector injector,
      Trace trace) {}

  /** Creates a cluster. The name is empty unless the cluster is a component of a system. */
  SimRun(long seed, Setup setup, SimTime time, String name) {
    SimulationOptions options = setup.options();
    RunParameters.Stress stress = setup.stress();
    this.time = time;
    time.add(this);
    prefix = name.isEmpty() ? "" : name + " ";
    this.seed = seed;

    limits = setup.limits();
    userService = options.userService().forOneRun(seed);
    int nodeCount = options.allNodes();
    SimRandom random = new SimRandom(Mix.of(nodeCount, seed));
    injector = setup.injector();
    trace = setup.trace();
    parameters =
        new RunParameters(
            options,
            seed % ONE_WITH_MIXED_WIRE == 0 || stress != null,
            !name.isEmpty(),
            stress,
            injector::injects,
            random.split());
    boolean isChanging = stress == null && seed % ONE_WITH_CHANGING_DURABILITY == 2;
    modes = isChanging ? randomOfModes(seed, options) : null;
    capacities = new Capacities(parameters.sizes().capacities()::of, reached::add);
    endpoints = new Endpoints(nodeCount, parameters.clients(), options.allWatchdogs());
    network = new SimNetwork(endpoints.count(!name.isEmpty()), parameters, random.split());
    checks = new Checks(this);
    recovery = new RecoveryChecks(this, prefix);
    builds = new SimBuilds(this, endpoints.ofLink(0));
    for (int id = 0; id < nodeCount; id++) {
      SimRandom ofNode = random.split();
      SimDisk disk = new SimDisk(newHost(), ofNode.split());
      processes.add(new SimNode(this, id, id, disk, ofNode));
    }
    watchdogs.add(new SimWatchdog(this, 0, endpoints.ofWatchdog(0), random.split()));
    // Queries and names expect one history, which a recovery run does not have.
    boolean isLossless = !options.kind().isLossy();
    clients = new ClientProcess[parameters.clients()];
    boolean isAsking = isLossless && seed % ONE_WITH_QUERIES == 1;
    for (int i = 0; i < clients.length; i++) {
      boolean isNamed = isLossless && i == 0 && seed % ONE_WITH_A_NAME == SEED_WITH_A_NAME;
      clients[i] =
          new ClientProcess(
              this, i + 1, endpoints.ofClient(i), isAsking || isNamed, isNamed, random.split());
    }
    faults = new FaultPlan(this, random.split());
    liveness = new SimLiveness(this, random.split());
    others = random.split();
    for (int i = 1; i < options.allWatchdogs(); i++) {
      SimRandom ofWatchdog = new SimRandom(Mix.of(seed, i));
      watchdogs.add(new SimWatchdog(this, i, endpoints.ofWatchdog(i), ofWatchdog));
    }
    hasObserver = seed % ONE_WITH_AN_OBSERVER == 1;
    if (hasObserver) {
      startAnother(nodeCount, newDisk(newHost()));
    }
  }

  @SuppressWarnings("EnumOrdinal") // any number that differs between the kinds will do
  private static SimRandom randomOfModes(long seed, SimulationOptions options) {
    return new SimRandom(Mix.of(seed, Mix.of(options.allNodes(), options.kind().ordinal())));
  }

  /** Returns the mode for a node's next launch. Most are forced, so that fsyncs often overlap. */
  Durability nextDurability(int nodeId) {
    if (modes == null) {
      return parameters.durability(nodeId);
    }
    return modes.happens(0.5) ? Durability.FORCED : modes.oneOf(Durability.values());
  }

  public SimHost newHost() {
    return new SimHost(++hosts, Mix.of(seed, -hosts));
  }

  /** Creates an empty directory for a new process, or for a process whose volume is not mounted. */
  public SimDisk newDisk(SimHost host) {
    return new SimDisk(host, others.split());
  }

  /**
   * Starts an additional process, which restarts after every crash until {@link SimNode#end} is
   * called. Frames sent to a node id reach all processes with that id.
   *
   * @param nodeId the id of an existing node, or of the observer.
   * @param disk a directory from {@link #newDisk} or {@link SimDisk#copy}.
   */
  public SimNode startAnother(int nodeId, SimDisk disk) {
    int endpoint = endpoints.ofProcess(processes.size());
    SimNode process = new SimNode(this, nodeId, endpoint, disk, others.split());
    processes.add(process);
    return process;
  }

  public boolean hasRoomForAnother() {
    return endpoints.hasProcess(processes.size());
  }

  /** Applies a power failure to all other processes on the same host. */
  void onPowerLoss(SimNode first) {
    for (SimNode process : processes) {
      if (process != first && process.disk().host() == first.disk().host()) {
        process.loseHost();
      }
    }
  }

  TimestampCheck.Latest latestTimestamp() {
    return latestTimestamp;
  }

  ClosedSessionChecks closedSessions() {
    return closedSessions;
  }

  SimRoutes routes() {
    return routes;
  }

  /** Returns the counters of the frames that any receiver has rejected. */
  FrameRejections rejections() {
    return rejections;
  }

  public SimRandom newRandom() {
    return others.split();
  }

  public void endFaultPhase() {
    faultPhaseNs = nowNs();
  }

  /** Stops the liveness connections from reporting running processes as dead. */
  public void endFalseSuspicions() {
    liveness.endMistakes();
  }

  public RecoveryChecks recovery() {
    return recovery;
  }

  /** Removes all faults, waits for the recovery, and makes the final checks. */
  public void heal() {
    faults.heal();
    recovery.requireHealed();
  }

  /** Waits until every process has caught up, and checks what the nodes have stored. */
  public void requireRecovery() {
    recovery.requireRecovery();
  }

  /** Runs until a condition is true, and fails the run if that takes too long. */
  public void require(BooleanSupplier condition) {
    recovery.require(condition);
  }

  /** Runs until a condition is true. Returns false if the timeout passes first. */
  public boolean await(BooleanSupplier condition, long timeoutNs) {
    long deadlineNs = nowNs() + timeoutNs;
    while (!condition.getAsBoolean()) {
      if (nowNs() > deadlineNs) {
        return false;
      }
      runFor(POLL_NS);
    }
    return true;
  }

  public void runFor(long durationNs) {
    time.runFor(durationNs);
  }

  void runDuringFsync(long endNs) {
    time.runDuringFsync(endNs);
  }

  /** Some faults are commands to a watchdog, which takes none during an fsync. */
  private long nextFaultNs() {
    for (int i = 0; i < watchdogs.size(); i++) {
      if (watchdogs.get(i).isInFsync()) {
        return Long.MAX_VALUE;
      }
    }
    return faults.nextNs();
  }

  long nextNs() {
    long next = nextFaultNs();
    if (incomingLink != null) {
      next = Math.min(next, incomingLink.operator().nextNs());
    }
    for (int i = 0; i < watchdogs.size(); i++) {
      next = Math.min(next, watchdogs.get(i).nextNs());
    }
    for (int i = 0; i < processes.size(); i++) {
      next = Math.min(next, processes.get(i).nextNs());
    }
    for (ClientProcess client : clients) {
      next = Math.min(next, client.nextNs());
    }
    return next;
  }

  /** Ends the run after this step, even if production code catches the violation. */
  void fail(Violation violation) {
    if (caught == null) {
      caught = violation;
    }
  }

  void throwIfFailed() {
    if (caught != null) {
      throw caught;
    }
  }

  /** Counts one occurrence of the named event, for the run's summary. */
  public void count(String what) {
    counts.merge(what, 1L, Long::sum);
  }

  /** Counts one occurrence of a rare situation. */
  public void reach(Situation situation) {
    reached.add(situation);
  }

  /** Returns the drawn capacities, which count as reached when they take effect. */
  Capacities capacities() {
    return capacities;
  }

  long seed() {
    return seed;
  }

  public Reached reached() {
    return reached;
  }

  /** Counts a frame only if it is a batch of several entries. */
  void countBatch(String what, Frame frame) {
    if (frame.hasSeveralEntries()) {
      count(what);
    }
  }

  public Map<String, Long> counts() {
    return Map.copyOf(counts);
  }

  void step() {
    long nowNs = nowNs();
    if (nextFaultNs() <= nowNs) {
      faults.step();
    }
    if (incomingLink != null && incomingLink.operator().nextNs() <= nowNs) {
      incomingLink.operator().step();
    }
    for (SimWatchdog watchdog : watchdogs) {
      if (watchdog.nextNs() <= nowNs) {
        watchdog.step();
      }
    }
    for (int i = 0; i < processes.size(); i++) { // a fault during an fsync can add a process
      SimNode node = processes.get(i);
      if (node.nextNs() <= nowNs) {
        node.step();
        throwIfFailed();
      }
    }
    for (ClientProcess client : clients) {
      if (client.nextNs() <= nowNs) {
        client.step();
      }
    }
  }

  boolean isOfferingMore() {
    return offered < limits.operations();
  }

  /** Counts one more offered operation. Returns false if the run's limit has been reached. */
  boolean offerOne() {
    boolean isOffered = isOfferingMore();
    offered += isOffered ? 1 : 0;
    return isOffered;
  }

  public RunLimits limits() {
    return limits;
  }

  /** Returns the time and the number of operations that the run has actually used. */
  public RunLimits took() {
    return new RunLimits(Math.min(nowNs(), faultPhaseNs), offered, limits.leftOut());
  }

  /** Takes back the history after a sequence. The clients start again. */
  public void loseHistoryAfter(long sequence) {
    history.truncate(sequence);
    checks.onHistoryLost();
    incomingLink().ifPresent(link -> link.checks().onTargetLoss(sequence));
    outgoingLink().ifPresent(link -> link.checks().onSourceLoss());

    received.onHistoryLost();
    for (ClientProcess client : clients) {
      client.crash(0);
      client.subscriber().onHistoryLost();
    }
  }

  ReceivedAnswers received() {
    return received;
  }

  /** Returns the client or the link that owns a response channel. */
  AnswerReceiver receiver(String channel) {
    int index = Integer.parseInt(channel.substring(0, channel.indexOf(':')));
    return index >= endpoints.ofLink(0) ? outgoingLink.receiver(index) : clients[index - 1];
  }

  public long nowNs() {
    return time.nowNs();
  }

  public RunParameters parameters() {
    return parameters;
  }

  /** Traces an event at the current time. Each # in the text stands for the next number. */
  public void event(String who, String what, long... numbers) {
    trace.event(nowNs(), prefix.isEmpty() ? who : prefix + who, what, numbers);
  }

  /** Adds a line of text to the trace. The line does not affect the trace's digest. */
  public void line(String who, String text) {
    trace.line(nowNs(), prefix + who, text);
  }

  public UserService userService() {
    return userService;
  }

  BugInjector injector() {
    return injector;
  }

  public SimNetwork network() {
    return network;
  }

  public History history() {
    return history;
  }

  public SimBuilds builds() {
    return builds;
  }

  public Checks checks() {
    return checks;
  }

  /** Returns the first process that was started with the given node id. */
  public SimNode node(int id) {
    return processes.get(id);
  }

  /** Returns the number of replica ids: the nodes, plus the observer if there is one. */
  int followers() {
    return parameters.nodes() + (hasObserver ? 1 : 0);
  }

  /**
   * Returns every process that was ever started. Each node's first process is at the index of its
   * id.
   */
  public List<SimNode> processes() {
    return processes;
  }

  /** Returns every directory in which a process has run. */
  List<SimDisk> disks() {
    return processes.stream().flatMap(process -> process.usedDisks().stream()).toList();
  }

  /** Returns the process that is or was the given member, or null if there is none. */
  public SimNode processOf(Member member) {
    for (SimNode process : processes) {
      if (process.id() == member.nodeId() && process.past().hasBeen(member.incarnation())) {
        return process;
      }
    }
    return null;
  }

  SimLiveness liveness() {
    return liveness;
  }

  /** Returns the active watchdog, or the watchdog that was active last. */
  public SimWatchdog watchdog() {
    SimWatchdog deciding = watchdogs.get(0);
    for (SimWatchdog watchdog : watchdogs) {
      if (watchdog.isAfter(deciding)) {
        deciding = watchdog;
      }
    }
    return deciding;
  }

  public List<SimWatchdog> watchdogs() {
    return watchdogs;
  }

  /** Returns a random watchdog. Draws no random number if there is only one watchdog. */
  public SimWatchdog someWatchdog(SimRandom random) {
    return watchdogs.get(watchdogs.size() == 1 ? 0 : random.below(watchdogs.size()));
  }

  void feedFrom(SimLink link) {
    incomingLink = link;
  }

  void feedInto(SimLink link) {
    outgoingLink = link;
  }

  /** Returns the link whose target this cluster is. */
  Optional<SimLink> incomingLink() {
    return Optional.ofNullable(incomingLink);
  }

  /** Returns the link whose source this cluster is. */
  Optional<SimLink> outgoingLink() {
    return Optional.ofNullable(outgoingLink);
  }

  public ClientProcess[] clients() {
    return clients;
  }

  public FaultPlan faults() {
    return faults;
  }

  Endpoints endpoints() {
    return endpoints;
  }
}
