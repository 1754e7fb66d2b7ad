package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.identity.Ledger;
import io.hotpair.engine.internal.protocol.watchdog.OperatorDecision;
import io.hotpair.engine.internal.protocol.watchdog.Roster;
import io.hotpair.engine.internal.protocol.watchdog.SpentDecisionException;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.sbe.AdmitRequestDecoder;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A simulated watchdog. Its register persists, and each start creates a new production protocol
 * instance.
 */
final class SimWatchdog {
  private static final int LIMIT = 64;

  private final World world;
  private final int turn;
  private final int endpoint;
  private final String name;
  private final Chance chance;
  private final WatchdogTrace trace;
  private final StepPoints points = new StepPoints();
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
  private Station station;
  private SimScheduler scheduler;
  private WatchdogWire wire;

  private Frame lastAdmitRequest;

  private IntPredicate isListed = id -> true;
  private WatchdogProtocol protocol;

  SimWatchdog(World world, int turn, int endpoint, Chance chance) {
    this.turn = turn;
    this.endpoint = endpoint;
    name = "watchdog" + (turn == 0 ? "" : "'" + turn);
    this.world = world;
    this.chance = chance;
    trace = new WatchdogTrace(world, this);
    register =
        new SimRegister(
            world.swarm().nodes(),
            chance,
            () -> SimClock.trueNs(world.nowNs()),
            points,
            world.sabotage(),
            view -> world.checks().onRegister(view),
            this::onLedger);
    if (turn > 0) {
      register = register.lost();
    }
    newest = register;
  }

  private void onLedger(Ledger before, Ledger next, View takenOver) {
    if (takenOver != null) {
      if (takenOver.version() == 0) {
        // A forced promotion that must first register its node writes no view. Keep the previous
        // view for the checks.
        newest = register().copy();
      }
      world.builds().onTakeover(takenOver, next.wireVersion());
    } else if (next.wireVersion() != before.wireVersion()) {
      world.builds().onWire(register.nodeIds(), before.wireVersion(), next.wireVersion());
    }
  }

  void step() {
    if (!isUp) {
      start();
      return;
    }
    points.beginStep();
    try {
      world.network().poll(endpoint, StreamType.CONTROL, LIMIT, world.nowNs(), this::take);
      accept();
      protocol.onTick(monotonicNs());
      checkDeadline();
      if (turn == 0) {
        world.lifelines().deliver(protocol, monotonicNs());
      }
      if (scheduler != null) {
        scheduler.onTime(protocol.view(), monotonicNs());
      }
      if (world.sabotage().afterStep(this)) {
        begin();
      }
    } catch (SimulatedCrash crash) {
      crash(chance.about(world.swarm().meanDownNs()));
      return;
    }
    nextNs = world.nowNs() + chance.about(world.swarm().stepNs());
  }

  /**
   * Checks that no wait outlasts its deadline unreported (L2). A tick may be one poll interval
   * late.
   */
  private void checkDeadline() {
    if (protocol.state().hasDeadline()
        && monotonicNs() - protocol.deadlineNs() > Swarm.TAKEOVER_TIMEOUT_NS) {
      throw new Violation(
          "no-silent-wait", name + " is " + protocol.state() + " after its deadline");
    }
  }

  private void start() {
    clock = SimClock.random(chance, chance);
    station = world.network().join(endpoint);
    world.network().restart(endpoint, world.nowNs());
    points.disarm();
    register.list(isListed);
    roster = world.builds().roster(turn, world.builds().start(endpoint));
    wire =
        new WatchdogWire(
            world,
            register,
            roster,
            clock,
            frame -> {
              points.pass();
              world.sendToNodes(station, World.NOBODY, frame, world.nowNs());
            });
    isUp = true;
    world.event(name, "starts at version #", register.read().version());
    begin();
    nextNs = world.nowNs() + chance.about(world.swarm().stepNs());
  }

  private void begin() {

    isOfCopy &= register.isMoved();
    isAccepted = !isOfCopy;
    protocol =
        new WatchdogProtocol(
            register, roster, wire, trace, world.swarm().watchdogTimings(), monotonicNs());
    wire.deliverTo(protocol);
    scheduler =
        world.swarm().has(Fault.MOVE) ? new SimScheduler(this, world.swarm().nodes()) : null;
    if (scheduler != null) {
      protocol.prefer(scheduler.successors());
    }
  }

  /** Drains a node's host, as before a reboot. */
  void drain(int nodeId) {
    if (isUp) {
      world.event(name, "drains the host of node #", nodeId);
      scheduler.drain(nodeId);
    }
  }

  void crash(long downNs) {
    isUp = false;
    station.die(chance, world.nowNs());
    if (turn == 0) {
      world.lifelines().onWatchdogCrash();
    }
    points.disarm();
    register.onCrash(chance.happens(0.5));
    if (world.sabotage().breaks(Break.TELL_A_VIEW_BEFORE_IT_IS_FORCED) && chance.happens(0.5)) {
      register.loseLastWrite();
    }
    world.event(name, "crashes");
    nextNs = world.nowNs() + downNs;
  }

  /**
   * Starts a second watchdog with a copy of the register. If a second watchdog is already running,
   * the operator stops it instead. The operator may then replace this watchdog's register with the
   * copy, provided that the copy is current.
   */
  void copyRegister() {
    if (!isUp) {
      return;
    }
    if (world.watchdogs().size() > 1) {
      return;
    }
    if (second == null) {
      startCopy();
      return;
    }
    SimRegister copy = second.register();
    second = null;
    if (copy.read().version() == register.read().version() && chance.happens(0.7)) {
      world.event(name, "is replaced by the one with the copy");
      crash(chance.about(world.swarm().stepNs()));
      register = copy;
      isOfCopy = true;
    }
  }

  /** Starts a second watchdog with a copy of the register. */
  void startCopy() {
    world.event(name, "has a second one beside it, with a copy");
    second = new SecondWatchdog(world, register.copy(), roster, clock);
  }

  /**
   * Discards all copies of the register. They lack the latest recorded positions, without which a
   * directory that was restored from an old copy cannot be detected.
   */
  void dropCopy() {
    second = null;
    earlier = null;
  }

  /**
   * Replaces the register with an empty directory or an old copy. The first call only makes the
   * copy.
   */
  void loseRegister() {
    if (!isViewStoredByMembers()) {
      return;
    }
    if (earlier == null) {
      earlier = register.copy();
    } else {
      restartWith(chance.happens(0.5) ? register.lost() : earlier);
    }
  }

  /** Returns whether the cluster could be rebuilt without this register. */
  boolean isViewStoredByMembers() {
    return view().version() > 0
        && view().members().stream()
            .allMatch(member -> world.processOf(member).disk().kept().isAnyForced());
  }

  /**
   * Restarts the watchdog in an empty directory. It creates a new register if {@code creates} is
   * true.
   */
  void restartForNewCluster(boolean creates) {
    restartWith(creates ? register.created() : register.lost());
    newest = register;
  }

  /** Returns the ballot of the register that this watchdog has now. */
  long registerId() {
    return register.id();
  }

  void restartWithEmptyRegister() {
    restartWith(register.lost());
  }

  private void restartWith(SimRegister other) {
    newest = register();
    register = other;
    dropCopy();
    world.event(name, "continues with a register at version #", register.read().version());
    if (isUp) {
      crash(chance.about(world.swarm().meanDownNs()));
    }
  }

  /**
   * Returns whether the register has recorded a later fsynced position for a node than the copy
   * has.
   */
  boolean hasNotedMore(SimNode node, SimDisk copy) {
    return register.lastSeenOnDisk(node.id()).forced().sequence() > copy.last();
  }

  /** Returns whether the register was ever moved, replaced or taken over. */
  boolean hasMoved() {
    return register.isMoved() || register != newest || register.id() != SimRegister.FIRST_ID;
  }

  /**
   * Sends a view from another cluster's watchdog, whose primary has this node's id and incarnation.
   */
  void speakAsOther(SimNode node) {
    Frame lastView = wire == null ? null : wire.lastViewTo(node.id());
    if (isUp && node.incarnation() != 0 && lastView != null) {
      long version = register.read().version() + 1 + chance.below(5);
      Member member = new Member(node.id(), node.incarnation());
      View view = new View(version, version, node.id(), List.of(member));
      Frame frame =
          FrameEdits.view(
              lastView, sent -> new FrameEdits.SentView(sent.kept().with(view), member));
      world
          .network()
          .send(station, node.endpoint(), frame.from(Swarm.CLUSTER_ID + 1), world.nowNs());
    }
  }

  /** Accepts a moved register, as the operator must. */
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
  void move(int nodeId) {
    if (!isUp) {
      return;
    }
    try {
      protocol.move(-1, nodeId, monotonicNs());
      world.event(name, "moved the primary to node #", nodeId);
    } catch (IllegalArgumentException | IllegalStateException e) {
      world.event(name, "moves nothing: " + e.getMessage());
    } catch (SimulatedCrash crash) {
      crash(chance.about(world.swarm().meanDownNs()));
    }
  }

  /**
   * Requests the next wire version without waiting for the given processes. The watchdog often
   * rejects the request.
   */
  void raiseWire(long without) {
    try {
      protocol.raiseWire(protocol.wireVersion() + 1, without, monotonicNs());
    } catch (IllegalArgumentException | IllegalStateException e) {
      world.event(name, "raises nothing");
    } catch (SimulatedCrash crash) {
      crash(chance.about(world.swarm().meanDownNs()));
    }
  }

  /** Restarts the watchdog with a different node list. */
  void startAnew(IntPredicate listed) {
    isListed = listed;
    if (isUp) {
      world.event(name, "ends, for a start with other nodes");
      crash(chance.about(world.swarm().stepNs()));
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

  void stall(long forNs) {
    if (isUp) {
      nextNs = Math.max(nextNs, world.nowNs()) + forNs;
      world.event(name, "stalls for # us", forNs / 1000);
    }
  }

  /** Pauses the process, or keeps it down, until {@link #heal} is called. */
  void suspend() {
    nextNs = World.FOREVER_NS;
  }

  /**
   * Returns whether its settings list every node, and its build supports the cluster's wire
   * version.
   */
  boolean isFullyConfigured() {
    return register.nodeIds().size() == world.swarm().nodes() && !hasWrongBuild();
  }

  String name() {
    return name;
  }

  Frame lastAdmitRequest() {
    return lastAdmitRequest;
  }

  /** Makes another member the primary whatever its journal contains, which is safe (P5, P6). */
  void reassignPrimary(SimNode node) {
    View view = register.read();
    if (view.incarnationOf(node.id()) != 0 && view.primaryId() != node.id()) {
      View next = new View(view.version() + 1, view.epoch() + 1, node.id(), view.members());
      register.compareAndSet(view.version(), next, register.former());
      begin();
    }
  }

  WatchdogTrace trace() {
    return trace;
  }

  WatchdogWire wire() {
    return wire;
  }

  void heal() {
    points.disarm();
    nextNs = Math.min(nextNs, world.nowNs() + world.swarm().stepNs());
  }

  private boolean take(Frame sent) {
    Frame frame = world.sabotage().arriving(this, sent);
    if (frame.is(AdmitRequestDecoder.TEMPLATE_ID)) {
      world.checks().onAdmitRequest(frame);
      lastAdmitRequest = frame;
    }
    wire.receive(frame);
    if (second != null) {
      second.receive(frame);
    }
    return true;
  }

  /** Returns whether this build does not support the cluster's wire version. */
  boolean hasWrongBuild() {
    return roster.objection(register.ledger().wireVersion()) != null
        || roster.objection(protocol.wireVersion()) != null;
  }

  /** Returns the last view that this watchdog granted, even if its register was lost since. */
  View view() {
    return register().read();
  }

  World world() {
    return world;
  }

  /**
   * Returns the current register. After a loss, returns the lost register until the new one has
   * caught up.
   */
  SimRegister register() {
    newest = register.read().version() >= newest.read().version() ? register : newest;
    return newest;
  }

  int endpoint() {
    return endpoint;
  }

  WatchdogProtocol protocol() {
    return protocol;
  }

  /** Returns whether all faults have been repaired. */
  boolean isHealed() {
    return world.faults().isHealed();
  }

  boolean isUp() {
    return isUp;
  }

  long nextNs() {
    return nextNs;
  }

  long monotonicNs() {
    return clock.monotonicNs(world.nowNs());
  }
}
