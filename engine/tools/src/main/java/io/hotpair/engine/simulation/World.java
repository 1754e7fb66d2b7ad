package io.hotpair.engine.simulation;

import io.hotpair.engine.protocol.Member;
import io.hotpair.transport.FrameRejections;
import io.hotpair.transport.sbe.QueryDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Everything that one seed makes, and the time in it. */
final class World {
  /** The id of no node. */
  static final int NOBODY = -1;

  /** Longer than any run. */
  static final long FOREVER_NS = 3_600_000_000_000L;

  /** One world of so many has a component that feeds the nodes, too. */
  private static final int ONE_WITH_A_SOURCE = 4;

  /** In one of so many clients ask questions, too. */
  private static final int ONE_WITH_QUESTIONS = 4;

  /** And one of so many, though not the same, has a process that only watches. */
  private static final int ONE_WITH_AN_OBSERVER = 4;

  /** In one of so many the builds of processes speak different versions of the wire. */
  private static final int ONE_WITH_MIXED_WIRE = 9;

  /** In one of this many runs, the first client has a named session. */
  static final int ONE_WITH_A_NAME = 5;

  static final int SEED_WITH_A_NAME = 2;

  private static final long POLL_NS = 2_000_000;
  private static final long LIVENESS_NS = 5_000_000_000L;

  /** How many processes there may be beside the first one of each node. */
  private static final int MOST_OTHERS = 6;

  private final long seed;
  private final RunKind kind;
  private final Consumer<Scenarios> scenario;
  private final Extent extent;
  private final Swarm swarm;
  private final Trace trace;
  private final Guest guest;
  private final Sabotage sabotage;
  private final SimNetwork network;
  private final History history = new History();
  private final FrameRejections rejections = new FrameRejections();
  private final Checks checks;
  private final SimBuilds builds;
  private final List<SimNode> processes = new ArrayList<>();
  private final List<SimWatchdog> watchdogs = new ArrayList<>();
  private final SimSource source;
  private final SimClient[] clients;
  private final FaultPlan faults;
  private final SimLifelines lifelines;
  private final Chance others;
  private final boolean hasObserver;
  private final Map<String, Long> counts = new TreeMap<>();
  private int hosts;
  private long faultPhaseNs = Long.MAX_VALUE;
  private long nowNs;
  private int offered;
  private long lastHeardAnswer;
  private long lastHeardCount;

  /** The focus is null except in the search for an injected bug. */
  World(
      long seed,
      SimulationOptions options,
      Extent extent,
      Focus focus,
      Sabotage sabotage,
      Trace trace) {
    scenario = focus == null ? null : focus.scenario();
    this.seed = seed;
    kind = options.kind();
    this.extent = extent;
    guest = options.guest();
    int nodeCount = options.nodes();
    Chance chance = new Chance(Mix.of(nodeCount, seed));
    this.sabotage = sabotage;
    this.trace = trace;
    swarm =
        new Swarm(
            options,
            seed % ONE_WITH_MIXED_WIRE == 0 || focus != null,
            focus,
            sabotage,
            chance.split());
    network = new SimNetwork(mostEndpoints() + options.watchdogs() - 1, swarm, chance.split());
    checks = new Checks(this);
    builds = new SimBuilds(this, mostEndpoints() + options.watchdogs() - 1);
    for (int id = 0; id < nodeCount; id++) {
      Chance ofNode = chance.split();
      SimDisk disk = new SimDisk(newHost(), ofNode.split());
      processes.add(new SimNode(this, id, id, disk, ofNode));
    }
    watchdogs.add(new SimWatchdog(this, 0, nodeCount, chance.split()));
    source = seed % ONE_WITH_A_SOURCE == 0 ? new SimSource(this, seed) : null;
    clients = new SimClient[swarm.clients()];
    boolean isAsking = seed % ONE_WITH_QUESTIONS == 1;
    for (int i = 0; i < clients.length; i++) {
      boolean isNamed = i == 0 && seed % ONE_WITH_A_NAME == SEED_WITH_A_NAME;
      clients[i] = new SimClient(this, i + 1, nodeCount + 1 + i, isAsking, isNamed, chance.split());
    }
    faults = new FaultPlan(this, chance.split());
    lifelines = new SimLifelines(this, chance.split());
    others = chance.split();
    for (int i = 1; i < options.watchdogs(); i++) {
      Chance ofWatchdog = new Chance(Mix.of(seed, i));
      watchdogs.add(new SimWatchdog(this, i, mostEndpoints() + i - 1, ofWatchdog));
    }
    hasObserver = seed % ONE_WITH_AN_OBSERVER == 1;
    if (hasObserver) {
      startAnother(nodeCount, newDisk(newHost()));
    }
  }

  /** Another machine. */
  SimHost newHost() {
    return new SimHost(++hosts, Mix.of(seed, -hosts));
  }

  /** A new, empty directory; for a process of its own, or for one whose volume is not there. */
  SimDisk newDisk(SimHost host) {
    return new SimDisk(host, others.split());
  }

  /**
   * Starts one more process with a node id that another one has already, now and after each of its
   * deaths, until {@link SimNode#end}. What is sent to the node reaches all its processes.
   *
   * @param nodeId typed a second time.
   * @param disk of this process: {@link #newDisk}, or a {@link SimDisk#copy} of another one's.
   */
  SimNode startAnother(int nodeId, SimDisk disk) {
    int endpoint = endpoints() + processes.size() - swarm.nodes();
    if (endpoint >= mostEndpoints()) {
      throw new IllegalStateException("more than " + MOST_OTHERS + " other processes");
    }
    SimNode process = new SimNode(this, nodeId, endpoint, disk, others.split());
    processes.add(process);
    return process;
  }

  boolean hasRoomForAnother() {
    return endpoints() + processes.size() - swarm.nodes() < mostEndpoints();
  }

  /** A process has died with its host: so does every other one there. */
  void onPowerLoss(SimNode first) {
    for (SimNode process : processes) {
      if (process != first && process.disk().host() == first.disk().host()) {
        process.loseHost();
      }
    }
  }

  /** Sends a frame to every running node process and observer, except those with the given id. */
  void sendToNodes(Station from, int exceptId, Frame frame, long atNs) {
    for (int i = 0; i < processes.size(); i++) {
      SimNode process = processes.get(i);
      if (process.id() != exceptId && !process.isEnded() && builds.hear(from, process.endpoint())) {
        network.send(from, process.endpoint(), frame, atNs);
      }
    }
  }

  /** Sends a client's frame to every node process. Observers receive queries only. */
  void sendIngress(Station from, Frame frame) {
    int exceptId = frame.is(QueryDecoder.TEMPLATE_ID) ? NOBODY : swarm.nodes();
    sendToNodes(from, exceptId, frame, nowNs);
  }

  void sendToWatchdogs(Station from, Frame frame, long atNs) {
    for (int i = 0; i < watchdogs.size(); i++) {
      if (builds.hear(from, watchdogs.get(i).endpoint())) {
        network.send(from, watchdogs.get(i).endpoint(), frame, atNs);
      }
    }
  }

  /** Counts the frames that any receiver has rejected. */
  FrameRejections rejections() {
    return rejections;
  }

  /**
   * Runs to the end.
   *
   * @throws Violation if an invariant fails.
   */
  void run() {
    if (kind == RunKind.LONG_LIFE) {
      new LongLife(this, others.split()).run();
    } else if (scenario != null) {
      scenario.accept(new Scenarios(this, others.split()));
    } else {
      runFor(Math.min(swarm.safetyNs(), extent.lengthNs()));
    }
    faultPhaseNs = nowNs;
    if (kind == RunKind.PERMANENT) {
      new PermanentFaults(this, others.split()).run();
    }
    faults.heal();
    require(() -> checks.isWell() && builds.isWell());
    checkTime();
    checks.atEnd();
  }

  /** Runs until a condition is true, and fails the run if that takes too long. */
  void require(BooleanSupplier condition) {
    if (!await(condition, LIVENESS_NS)) {
      checks.atEnd();
      throw new Violation("all-is-well-again", checks.whatIsWrong() + builds);
    }
  }

  /** Runs until a condition is true. Returns false if the timeout passes first. */
  boolean await(BooleanSupplier condition, long timeoutNs) {
    long deadlineNs = nowNs + timeoutNs;
    while (!condition.getAsBoolean()) {
      if (nowNs > deadlineNs) {
        return false;
      }
      runFor(POLL_NS);
    }
    return true;
  }

  void runFor(long durationNs) {
    long endNs = nowNs + durationNs;
    for (long next = nextNs(); next < endNs; next = nextNs()) {
      nowNs = Math.max(nowNs, next);
      step();
    }
    nowNs = endNs;
  }

  private long nextNs() {
    long next = faults.nextNs();
    for (int i = 0; i < watchdogs.size(); i++) {
      next = Math.min(next, watchdogs.get(i).nextNs());
    }
    for (int i = 0; i < processes.size(); i++) {
      next = Math.min(next, processes.get(i).nextNs());
    }
    for (SimClient client : clients) {
      next = Math.min(next, client.nextNs());
    }
    return next;
  }

  /** Counts an occurrence for the summary. */
  void count(String what) {
    counts.merge(what, 1L, Long::sum);
  }

  Map<String, Long> counts() {
    return Map.copyOf(counts);
  }

  /** Once all hear each other, the one clock that may be wrong is outvoted on every node. */
  private void checkTime() {
    for (SimNode node : processes) {
      if (node.isUp()) {
        history.onTime(node.name(), node.clocks().nanoTime() - SimClock.trueNs(node.localNs()));
      }
    }
  }

  private void step() {
    if (faults.nextNs() <= nowNs) {
      faults.step();
    }
    for (SimWatchdog watchdog : watchdogs) {
      if (watchdog.nextNs() <= nowNs) {
        watchdog.step();
      }
    }
    for (SimNode node : processes) {
      if (node.nextNs() <= nowNs) {
        node.step();
      }
    }
    for (SimClient client : clients) {
      if (client.nextNs() <= nowNs) {
        client.step();
      }
    }
  }

  boolean isOfferingMore() {
    return offered < extent.operations();
  }

  /** Whether one more operation may be offered, which then happens. */
  boolean offerOne() {
    boolean isOffered = isOfferingMore();
    offered += isOffered ? 1 : 0;
    return isOffered;
  }

  Extent extent() {
    return extent;
  }

  /** What has taken place. */
  Extent took() {
    return new Extent(Math.min(nowNs, faultPhaseNs), offered, extent.leftOut());
  }

  void onHeardAnswer(long sequence) {
    lastHeardAnswer = Math.max(lastHeardAnswer, sequence);
  }

  /** The highest sequence that any client has heard answered. */
  long lastHeardAnswer() {
    return lastHeardAnswer;
  }

  void onHeardCount(long count) {
    lastHeardCount = Math.max(lastHeardCount, count);
  }

  /** The most operations that any client has heard to be applied. */
  long lastHeardCount() {
    return lastHeardCount;
  }

  /** The client behind a response channel. */
  SimClient client(String channel) {
    return clients[Integer.parseInt(channel.substring(0, channel.indexOf(':'))) - 1];
  }

  long nowNs() {
    return nowNs;
  }

  Swarm swarm() {
    return swarm;
  }

  /** Something happens to somebody now; each # in the text stands for the next number. */
  void event(String who, String what, long... numbers) {
    trace.event(nowNs, who, what, numbers);
  }

  /** A line for people only, about what happens now. */
  void line(String who, String text) {
    trace.line(nowNs, who, text);
  }

  Guest guest() {
    return guest;
  }

  Sabotage sabotage() {
    return sabotage;
  }

  SimNetwork network() {
    return network;
  }

  History history() {
    return history;
  }

  SimBuilds builds() {
    return builds;
  }

  Checks checks() {
    return checks;
  }

  /** The first process of a node. */
  SimNode node(int id) {
    return processes.get(id);
  }

  /** Ids of all that hear the primary: the nodes, then the observer, if there is one. */
  int followers() {
    return swarm.nodes() + (hasObserver ? 1 : 0);
  }

  /** All that were ever started, the first ones of the nodes by their ids before the others. */
  List<SimNode> processes() {
    return processes;
  }

  /** Every directory in which a process has run. */
  List<SimDisk> disks() {
    return processes.stream().flatMap(process -> process.usedDisks().stream()).toList();
  }

  /** The process that is, or was, a member; null if none ever was. */
  SimNode processOf(Member member) {
    for (SimNode process : processes) {
      if (process.id() == member.nodeId() && process.past().hasBeen(member.incarnation())) {
        return process;
      }
    }
    return null;
  }

  SimLifelines lifelines() {
    return lifelines;
  }

  /** The watchdog that decides, or did last. */
  SimWatchdog watchdog() {
    SimWatchdog deciding = watchdogs.get(0);
    for (SimWatchdog watchdog : watchdogs) {
      deciding = watchdog.view().version() > deciding.view().version() ? watchdog : deciding;
    }
    return deciding;
  }

  List<SimWatchdog> watchdogs() {
    return watchdogs;
  }

  /** Any of them; where there is one only, nothing is drawn for it. */
  SimWatchdog someWatchdog(Chance chance) {
    return watchdogs.get(watchdogs.size() == 1 ? 0 : chance.below(watchdogs.size()));
  }

  /** Another component that feeds this one; null in most worlds. */
  SimSource source() {
    return source;
  }

  SimClient[] clients() {
    return clients;
  }

  FaultPlan faults() {
    return faults;
  }

  boolean isClient(int endpoint) {
    return endpoint > swarm.nodes() && endpoint < endpoints();
  }

  int endpoints() {
    return swarm.nodes() + 1 + swarm.clients();
  }

  /** With those of processes that may come to share a node's id. */
  int mostEndpoints() {
    return endpoints() + MOST_OTHERS;
  }
}
