package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.lab.simulator.base.CrashPoints;
import io.hotpair.engine.lab.simulator.base.SimClock;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.SimulatedCrash;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.Frame;
import io.hotpair.engine.lab.simulator.network.FrameEdits;
import io.hotpair.engine.lab.simulator.network.SimInterface;
import io.hotpair.engine.lab.simulator.network.StreamType;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.sbe.AdmitRequestDecoder;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.ObjLongConsumer;

/**
 * A simulated watchdog. Its register persists, and each start creates a new production protocol
 * instance.
 */
public final class SimWatchdog {
  private static final int LIMIT = 64;

  private final SimRun sim;
  private final int turn;
  private final int endpoint;
  private final String name;
  private final SimRandom random;
  private final WatchdogTrace trace;
  private final SimThreads threads;
  private final CrashPoints points;
  private SimRegister register;
  private SimRegister newest;
  private SimRegister earlier;
  private SecondWatchdog second;
  private boolean isUp;
  private boolean isAccepted;
  private boolean isOfCopy;

  private long nextNs;
  private Roster roster;
  private SimClock clock;
  private SimInterface nic;
  private SimScheduler scheduler;
  private WatchdogWire wire;

  private Frame lastAdmitRequest;
  private int failedWriteReports;

  private IntPredicate isListed = id -> true;
  private WatchdogProtocol protocol;

  SimWatchdog(SimRun sim, int turn, int endpoint, SimRandom random) {
    this.turn = turn;
    this.endpoint = endpoint;
    name = "watchdog" + (turn == 0 ? "" : "'" + turn);
    this.sim = sim;
    this.random = random;
    threads = new SimThreads(sim, random.split(), () -> 0, () -> {});
    points = threads.points();
    trace = new WatchdogTrace(sim, this);
    register = new SimRegister(sim, random, points, this::onMetadata);
    if (turn > 0) {
      register = register.lost();
    }
    newest = register;
  }

  private void onMetadata(ClusterMetadata before, ClusterMetadata next, View takenOver) {
    if (takenOver != null) {
      if (takenOver.version() == 0) {
        // A forced promotion that must first register its node writes no view. Keep the previous
        // view for the checks.
        newest = register().copy();
      }
      sim.builds().onTakeover(takenOver, next.wireVersion());
    } else if (next.wireVersion() != before.wireVersion()) {
      sim.builds().onWire(register.nodeIds(), before.wireVersion(), next.wireVersion());
    }
  }

  void step() {
    if (!isUp) {
      start();
      return;
    }
    points.beginStep();
    try {
      threads.run(SimThreads.Name.DUTY_CYCLE, this::dutyCycle);
    } catch (SimulatedCrash crash) {
      if (isUp) {
        crash(random.about(sim.parameters().meanDownNs()));
      }
      return;
    }
    nextNs = sim.nowNs() + random.about(pauseNs());
  }

  private void dutyCycle() {
    sim.network().poll(endpoint, StreamType.CONTROL, LIMIT, sim.nowNs(), this::take);
    accept();
    protocol.onTick(monotonicNs());
    checkDeadline();
    if (turn == 0) {
      sim.liveness().deliver(protocol, monotonicNs());
    }
    if (scheduler != null) {
      scheduler.onTime(protocol.view(), monotonicNs());
    }
    if (sim.injector().afterStep(this)) {
      begin();
    }
  }

  boolean isInFsync() {
    return threads.isAnyBlocked();
  }

  /** As in production, the thread idles only while no node is close to its timeout. */
  private long pauseNs() {
    long stepNs = sim.parameters().stepNs();
    if (protocol.isPressing(monotonicNs())) {
      return stepNs / 4;
    }
    return protocol.isCalm(monotonicNs()) ? stepNs + stepNs / 8 : stepNs;
  }

  /**
   * Checks that the watchdog does not stay in a waiting state beyond that state's deadline (L2).
   * The check allows some slack, because a tick may be one poll interval late.
   */
  private void checkDeadline() {
    if (protocol.state().hasDeadline()
        && monotonicNs() - protocol.deadlineNs() > RunParameters.TAKEOVER_TIMEOUT_NS) {
      throw new Violation(
          "no-silent-wait", name + " is " + protocol.state() + " after its deadline");
    }
  }

  private void start() {
    clock = SimClock.random(random, random);
    nic = sim.network().join(endpoint);
    sim.network().restart(endpoint, sim.nowNs());
    points.disarm();
    register.list(isListed);
    roster = sim.builds().roster(turn, sim.builds().start(endpoint), register.nodeIds());
    wire =
        new WatchdogWire(
            sim,
            register,
            roster,
            clock,
            (frame, need) -> {
              points.pass();
              sim.routes().sendToNodes(nic, SimRun.NOBODY, frame, need, sim.nowNs());
            });
    isUp = true;
    sim.event(name, "starts at version #", register.read().version());
    begin();
    nextNs = sim.nowNs() + random.about(sim.parameters().stepNs());
  }

  private void begin() {

    isOfCopy &= register.isMoved();
    isAccepted = !isOfCopy;
    protocol =
        new WatchdogProtocol(
            register, roster, wire, trace, sim.parameters().watchdogTimings(), monotonicNs());
    wire.deliverTo(protocol);
    scheduler = sim.parameters().has(Fault.MOVE) ? new SimScheduler(this, sim.parameters()) : null;
    if (scheduler != null) {
      protocol.prefer(scheduler.successors());
    }
  }

  boolean isDistant() {
    return isUp && protocol.isDistant();
  }

  /** Drains a node's host, as before a reboot. */
  void drain(int nodeId) {
    if (isUp) {
      sim.event(name, "drains the host of node #", nodeId);
      scheduler.drain(nodeId);
    }
  }

  public void crash(long downNs) {
    isUp = false;
    threads.onDeath();
    nic.die(random, sim.nowNs());
    if (turn == 0) {
      sim.liveness().onWatchdogCrash();
    }
    points.disarm();
    register.onCrash(random.happens(0.5));
    if (sim.injector().injects(InjectedBug.TELL_A_VIEW_BEFORE_IT_IS_FORCED)
        && random.happens(0.5)) {
      register.loseLastWrite();
    }
    sim.event(name, "crashes");
    nextNs = sim.nowNs() + downNs;
  }

  /**
   * Simulates an operator who copies the register. The first call starts a second watchdog with the
   * copy. The next call stops the second watchdog. If the copy is still current at that point, it
   * may replace this watchdog's register.
   */
  void copyRegister() {
    if (!isUp) {
      return;
    }
    if (sim.watchdogs().size() > 1) {
      return;
    }
    if (second == null) {
      startCopy();
      return;
    }
    SimRegister copy = second.register();
    second = null;
    if (copy.read().version() == register.read().version() && random.happens(0.7)) {
      sim.event(name, "is replaced by the one with the copy");
      crash(random.about(sim.parameters().stepNs()));
      register = copy;
      isOfCopy = true;
    }
  }

  /** Starts a second watchdog with a copy of the register. */
  public void startCopy() {
    sim.event(name, "has a second one beside it, with a copy");
    second = new SecondWatchdog(sim, register.copy(), roster, clock);
  }

  /**
   * Discards all copies of the register. A copy lacks the nodes' latest journal positions. The
   * watchdog needs those positions to detect a node directory that was restored from an old backup.
   */
  void dropCopy() {
    second = null;
    earlier = null;
  }

  /**
   * Simulates the loss of the register. The first call only saves a copy of the register. Each
   * later call restarts the watchdog with that old copy or in an empty directory.
   */
  void loseRegister() {
    if (!isViewStoredByMembers()) {
      return;
    }
    if (earlier == null) {
      earlier = register.copy();
    } else {
      restartWith(random.happens(0.5) ? register.lost() : earlier);
    }
  }

  /**
   * Returns whether every member has fsynced a view, so that a lost register could be rebuilt from
   * the members.
   */
  public boolean isViewStoredByMembers() {
    return view().version() > 0
        && view().members().stream()
            .allMatch(member -> sim.processOf(member).disk().kept().isAnyForced());
  }

  /**
   * Restarts the watchdog in an empty directory.
   *
   * @param creates whether this watchdog creates the register of the new cluster.
   */
  void restartForNewCluster(boolean creates) {
    restartWith(creates ? register.created() : register.lost());
    newest = register;
  }

  /** Returns the ballot of the register that this watchdog has now. */
  long registerId() {
    return register.id();
  }

  public void restartWithEmptyRegister() {
    restartWith(register.lost());
  }

  private void restartWith(SimRegister other) {
    newest = register();
    register = other;
    dropCopy();
    sim.event(name, "continues with a register at version #", register.read().version());
    if (isUp) {
      crash(random.about(sim.parameters().meanDownNs()));
    }
  }

  /**
   * Returns whether the register has recorded an fsynced position for the node that is beyond the
   * end of the journal in {@code copy}.
   */
  public boolean hasNotedMore(SimNode node, SimDisk copy) {
    return register.lastSeenOnDisk(node.id()).forced().sequence() > copy.last();
  }

  /** Returns whether the register was ever moved, replaced or taken over. */
  boolean hasMoved() {
    return register.isMoved() || register != newest || register.id() != SimRegister.FIRST_ID;
  }

  /**
   * Sends the node a view that comes from another cluster's watchdog. The primary in that view has
   * the same id and incarnation as the node.
   */
  void sendForeignView(SimNode node) {
    Frame lastView = wire == null ? null : wire.lastViewTo(node.id());
    if (isUp && node.incarnation() != 0 && lastView != null) {
      long version = register.read().version() + 1 + random.below(5);
      Member member = new Member(node.id(), node.incarnation());
      View view = new View(version, version, node.id(), List.of(member));
      Frame frame =
          FrameEdits.view(
              lastView, sent -> new FrameEdits.SentView(sent.kept().with(view), member));
      sim.network()
          .send(nic, node.endpoint(), frame.from(RunParameters.CLUSTER_ID + 1), sim.nowNs());
    }
  }

  /** Simulates the operator's confirmation that the watchdog may use a register that was moved. */
  private void accept() {
    if (!isAccepted && register.isMoved()) {
      isAccepted = true;
      OperatorDecision decision =
          new OperatorDecision(
              OperatorDecision.Kind.ACCEPT_REGISTER, -1, register.read().version());
      urge(decision);
    }
  }

  private void urge(OperatorDecision decision) {
    try {
      protocol.carryOut(decision, monotonicNs());
    } catch (SpentDecisionException e) {
      // The decision does not apply to the register's current state.
    }
  }

  /** Requests a switchover to the given node. The watchdog may reject the request. */
  public void move(int nodeId) {
    move(SimRun.NOBODY, nodeId);
  }

  /** Requests a switchover that applies only if {@code fromId} is the primary. */
  void move(int fromId, int nodeId) {
    if (!isUp) {
      return;
    }
    try {
      protocol.move(fromId, nodeId, monotonicNs());
      sim.event(name, "moved the primary to node #", nodeId);
    } catch (IllegalArgumentException | IllegalStateException e) {
      sim.event(name, "moves nothing: " + e.getMessage());
    } catch (SimulatedCrash crash) {
      crash(random.about(sim.parameters().meanDownNs()));
    }
  }

  /** Requests a switch to a site, or the reversal of one. Returns whether the watchdog agrees. */
  public boolean switchTo(Site site) {
    try {
      if (isUp) {
        sim.line(name, protocol.sites().switchTo(site.name(), monotonicNs()));
        sim.event(name, "switches to " + site.name());
        return true;
      }
    } catch (IllegalStateException e) {
      sim.line(name, "switches nothing: " + e.getMessage());
    } catch (SimulatedCrash crash) {
      crash(random.about(sim.parameters().meanDownNs()));
    }
    return false;
  }

  /** Runs {@code hotpair promote --keep-history}, and returns whether a timeline has started. */
  public boolean keepHistory() {
    return decide((active, nowNs) -> {
      sim.line(name, active.history().plan(nowNs));
      active.history().keep(active.view().version(), nowNs);
      sim.event(name, "keeps its history");
    });
  }

  /** Runs an operator's command, and returns whether it has succeeded. */
  public boolean decide(ObjLongConsumer<WatchdogProtocol> command) {
    try {
      if (isUp) {
        command.accept(protocol, monotonicNs());
        return true;
      }
    } catch (IllegalStateException | SpentDecisionException e) {
      sim.line(name, "refuses a command: " + e.getMessage());
    } catch (SimulatedCrash crash) {
      crash(random.about(sim.parameters().meanDownNs()));
    }
    return false;
  }

  /** Returns whether this watchdog is in a site. */
  public boolean isIn(Site site) {
    return site.has(ProcessIds.watchdog(turn));
  }

  /**
   * Asks the watchdog to raise the wire version by one. The watchdog often rejects the request.
   *
   * @param without a bit mask of the processes that the watchdog need not wait for.
   */
  void raiseWire(long without) {
    try {
      protocol.raiseWire(protocol.wireVersion() + 1, without, monotonicNs());
    } catch (IllegalArgumentException | IllegalStateException e) {
      sim.event(name, "raises nothing");
    } catch (SimulatedCrash crash) {
      crash(random.about(sim.parameters().meanDownNs()));
    }
  }

  /** Restarts the watchdog with a different node list. */
  void restartWithNodes(IntPredicate listed) {
    isListed = listed;
    if (isUp) {
      sim.event(name, "ends, for a start with other nodes");
      crash(random.about(sim.parameters().stepNs()));
    }
  }

  /** Steps the wall clock by the given amount. */
  void jumpClock(long byNs) {
    if (isUp) {
      clock.jump(byNs);
    }
  }

  void armCrash(int atPoint) {
    points.arm(atPoint, false);
  }

  public void stall(long forNs) {
    if (isUp) {
      nextNs = Math.max(nextNs, sim.nowNs()) + forNs;
      sim.event(name, "stalls for # us", forNs / 1000);
    }
  }

  /** Pauses the process, or keeps it down, until {@link #heal} is called. */
  public void suspend() {
    nextNs = RunParameters.FOREVER_NS;
  }

  /**
   * Returns whether this watchdog's node list contains every node, and its build supports the
   * cluster's wire version.
   */
  public boolean isFullyConfigured() {
    return register.nodeIds().size() == sim.parameters().nodes() && !hasWrongBuild();
  }

  public String name() {
    return name;
  }

  /** Returns how many reports of a failed write have reached this watchdog while it was active. */
  int failedWriteReports() {
    return failedWriteReports;
  }

  public Frame lastAdmitRequest() {
    return lastAdmitRequest;
  }

  /**
   * Makes the given member the primary, regardless of what its journal contains. The protocol makes
   * this safe for any member (P5, P6).
   */
  public void reassignPrimary(SimNode node) {
    View view = register.read();
    if (view.incarnationOf(node.id()) != 0 && view.primaryId() != node.id()) {
      View next = new View(view.version() + 1, view.epoch() + 1, node.id(), view.members());
      register.compareAndSet(view.version(), next, register.former());
      begin();
    }
  }

  public WatchdogTrace trace() {
    return trace;
  }

  public WatchdogWire wire() {
    return wire;
  }

  public void heal() {
    points.disarm();
    nextNs = Math.min(nextNs, sim.nowNs() + sim.parameters().stepNs());
  }

  private boolean take(Frame sent) {
    Frame frame = sim.injector().arriving(this, sent);
    if (frame.is(AdmitRequestDecoder.TEMPLATE_ID)) {
      sim.checks().onAdmitRequest(frame);
      lastAdmitRequest = frame;
    }
    if (!protocol.isStandingBy() && Remounts.isReport(sent)) {
      failedWriteReports++;
    }
    wire.receive(frame);
    if (second != null) {
      second.receive(frame);
    }
    return true;
  }

  /** Returns true if this watchdog's build does not support the cluster's wire version. */
  boolean hasWrongBuild() {
    return roster.objection(register.metadata().wireVersion()) != null
        || roster.objection(protocol.wireVersion()) != null;
  }

  /** Returns the last view that this watchdog granted, even if its register was lost since. */
  public View view() {
    return register().read();
  }

  public SimRun sim() {
    return sim;
  }

  /**
   * Returns the register that has this watchdog's newest view. If the register was lost, returns
   * the lost register until its replacement has reached the same view version.
   */
  public SimRegister register() {
    if (!isAfter(newest, register)) {
      newest = register;
    }
    return newest;
  }

  /** Returns whether this watchdog has granted a newer view than the other. */
  boolean isAfter(SimWatchdog other) {
    return isAfter(register(), other.register());
  }

  private static boolean isAfter(SimRegister one, SimRegister other) {
    return one.read().version() > 0
        && (other.read().version() == 0 || one.kept(one.read()).isAfter(other.kept(other.read())));
  }

  public int endpoint() {
    return endpoint;
  }

  public WatchdogProtocol protocol() {
    return protocol;
  }

  /** Returns whether all faults have been repaired. */
  public boolean isHealed() {
    return sim.faults().isHealed();
  }

  public boolean isUp() {
    return isUp;
  }

  long nextNs() {
    return isInFsync() ? Long.MAX_VALUE : nextNs;
  }

  public long monotonicNs() {
    return clock.monotonicNs(sim.nowNs());
  }
}
