package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.plan.SingleFault;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Injects the faults of a simulation run, and repairs the temporary ones. */
public final class FaultPlan {
  static final String SHORTAGE = "a simulated shortage";

  private static final String NAME = "fault";

  private static final long PROMOTION_NS = 10_000_000;
  private static final long MIN_CLOCK_SKEW_NS = 1_000_000_000L;
  private static final long MAX_CLOCK_SKEW_NS = 40 * 86_400_000_000_000L;

  /** A publication also refuses single frames, as at the end of a term, and so ends any loop. */
  private static final double LONE_REFUSAL = 0.1;

  private final SimRun sim;
  private final RunParameters parameters;
  private final SimRandom promotions;
  private final SimRandom backPressure;
  private final Fault[] faults;
  private final SimRandom[] randoms;
  private final long[] dueNs;
  private final int[] counts;
  private final List<SingleFault> happened = new ArrayList<>();
  private final List<Repair> repairs = new ArrayList<>();
  private final boolean[] isBackPressured;
  private final OperatorMistakes mistakes;
  private final BatchSplits splits;
  private final int wrongClock;
  private final List<Repair> postponed = new ArrayList<>();
  private long nextNs;
  private long idleUntilNs;
  private boolean isInjecting = true;
  private boolean isHealed;

  /**
   * The random generator of the fault that is being injected. Each fault has its own generator, so
   * that omitting one fault does not change the others.
   */
  private SimRandom random;

  private record Repair(long atNs, Runnable action) {}

  FaultPlan(SimRun sim, SimRandom random) {
    this.sim = sim;
    parameters = sim.parameters();
    isBackPressured = new boolean[parameters.nodes()];
    mistakes = new OperatorMistakes(sim, random.split());
    splits = new BatchSplits(sim);
    promotions = random.split();
    backPressure = random.split();
    Map<Fault, SimRandom> ofKinds = new EnumMap<>(Fault.class);
    for (Fault fault : Fault.values()) {
      ofKinds.put(fault, random.split());
    }
    wrongClock = ofKinds.get(Fault.CLOCK_HOURS_OFF).below(parameters.nodes() + 1);
    faults = parameters.faults().toArray(new Fault[0]);
    randoms = Arrays.stream(faults).map(ofKinds::get).toArray(SimRandom[]::new);
    dueNs = new long[faults.length];
    counts = new int[faults.length];
    for (int i = 0; i < faults.length; i++) {
      dueNs[i] = randoms[i].about(parameters.meanIntervalNs(faults[i]));
    }
    nextNs = earliestNs();
  }

  /** Returns when the next fault or repair is due. */
  long nextNs() {
    return nextNs;
  }

  private long earliestNs() {
    long next = Long.MAX_VALUE;
    for (long due : dueNs) {
      next = Math.min(next, due);
    }
    for (Repair repair : repairs) {
      next = Math.min(next, repair.atNs());
    }
    return next;
  }

  void step() {
    long nowNs = sim.nowNs();
    for (int i = 0; i < repairs.size(); i++) {
      if (repairs.get(i).atNs() <= nowNs) {
        repairs.remove(i--).action().run();
      }
    }
    for (int i = 0; i < faults.length; i++) {
      if (dueNs[i] <= nowNs) {
        dueNs[i] = nowNs + randoms[i].about(parameters.meanIntervalNs(faults[i]));
        random = randoms[i].split();
        SingleFault fault = new SingleFault(faults[i], counts[i]++);
        if (!sim.limits().leftOut().contains(fault)) {
          happened.add(fault);
          happen(faults[i]);
        }
      }
    }
    nextNs = earliestNs();
  }

  private void happen(Fault fault) {
    SimNode node = sim.node(random.below(parameters.nodes()));
    switch (fault) {
      case CRASH -> crash(node);
      case CRASH_INSIDE -> node.armCrash(1 + random.below(60), false);
      case SHUTDOWN -> node.shutDown();
      case SPLIT_BATCH -> splits.arm(node, random);
      case BLINK -> blink();
      case CRASH_ALL -> crashAll();
      case POWER_LOSS -> losePower(node);
      case STALL -> node.stall(lasting());
      case PAUSE ->
          node.threads().armPause(1 + random.below(8), random.scaled(1_000_000, 20_000_000));
      case SLOW_DISK -> {
        SimDisk disk = node.disk();
        disk.slow(random.scaled(100_000, 30_000_000));
        node.slowDownFsyncs(random.happens(0.5) ? random.scaled(1_000_000, 200_000_000) : 0);
        later(() -> {
          disk.slow(0);
          node.slowDownFsyncs(0);
        });
      }
      case FULL_DISK -> {
        SimDisk disk = node.disk();
        disk.full(true);
        later(() -> disk.full(false));
      }
      case WATCHDOG_CRASH -> {
        SimWatchdog watchdog = sim.someWatchdog(random);
        if (watchdog.isUp()) {
          if (random.happens(0.5)) {
            watchdog.crash(random.about(parameters.meanDownNs()));
          } else {
            watchdog.armCrash(1 + random.below(6));
          }
        }
      }
      case WATCHDOG_STALL -> sim.someWatchdog(random).stall(lasting());
      case CLIENT_CRASH ->
          sim.clients()[random.below(parameters.clients())].crash(
              random.about(parameters.meanDownNs()));
      case CUT_NODES -> cut(node.id(), otherNode(node.id()));
      case CUT_WATCHDOG -> cut(node.id(), sim.someWatchdog(random).endpoint());
      case ISOLATE_PRIMARY -> isolatePrimary();
      case CUT_CLIENT ->
          cut(node.id(), sim.clients()[random.below(parameters.clients())].endpoint());
      case LOSS,
          REPEAT,
          BLINK_AFTER_PROMOTION,
          TIMER_MOVE,
          LONG_ANSWER,
          SHORT_RETENTION,
          FAULTY_SNAPSHOTS,
          REJECTED_OPERATION,
          SKIPPED_OPERATION,
          IN_PROCESS_CLIENT,
          API_MISUSE -> {
        // Other code injects these faults throughout the run.
      }
      case DELAY -> delay();
      case CLOCK_JUMP -> node.jumpClock(random.between(-100_000_000, 100_000_000));
      case SERVICE_THROWS -> node.failService();
      case SNAPSHOT -> node.takeSnapshot();
      case UPGRADE -> node.upgrade();
      case CLOCK_HOURS_OFF -> setClock();
      case CLIENT_CLOSE -> sim.clients()[random.below(parameters.clients())].close();
      case SECOND_PROCESS -> {
        SimNode second = mistakes.startSecond(node);
        if (second != null) {
          later(5 * lasting(), () -> mistakes.endSecond(second));
        }
      }
      case WRONG_VOLUME -> {
        SimDisk volume = node.disk();
        if (mistakes.unmount(node)) {
          later(3 * lasting(), () -> mistakes.mount(node, volume));
        }
      }
      case CORRUPTION -> Corruption.inject(sim, node, random);
      case IDLE -> {
        if (!isIdle() && random.happens(0.3)) {
          idleFor(3 * lasting());
        }
      }
      case LOW_DISK -> fillDisk(node);
      case CLIENT_LIMIT -> restrict(node, (host, why) -> host.limitClients(() -> why));
      case CLIENT_STALL -> random.oneOf(sim.clients()).stall(2 * lasting());
      case SLOW_RESTORE -> node.threads().pauseSnapshots(sim.nowNs(), lasting());
      case IO_ERROR -> {
        SimDisk disk = node.disk();
        disk.errorRate(1.0 / random.scaled(5, 500));
        later(() -> disk.errorRate(0));
      }
      case LOST_DIRECTORY -> mistakes.destroy(node);
      case FORCE_SCRIPT -> mistakes.forceAgain(node.id());
      case STRAY_COMMAND -> new StrayCommands(sim, random).send();
      case MOVE -> {
        if (random.happens(0.5)) {
          int fromId = random.happens(0.3) ? otherNode(node.id()) : SimRun.NOBODY;
          sim.watchdog().move(fromId, random.happens(0.5) ? node.id() : SimRun.NOBODY);
        } else {
          sim.watchdog().drain(node.id());
        }
      }
      case NODE_LIST -> {
        sim.watchdogs().forEach(each -> each.restartWithNodes(id -> id != node.id()));
        later(
            3 * lasting(),
            () -> sim.watchdogs().forEach(each -> each.restartWithNodes(id -> true)));
      }
      case LOST_REGISTER -> {
        if (!mistakes.isDestroyed()) {
          sim.someWatchdog(random).loseRegister();
        }
      }
      case MIXED_WIRE -> sim.builds().change(random);
      case OTHER_PAIR -> sim.watchdog().sendForeignView(node);
      case REGISTER_COPY -> sim.watchdog().copyRegister();
      case BACK_PRESSURE -> {
        isBackPressured[node.id()] = true;
        later(() -> isBackPressured[node.id()] = false);
      }
      case APPLY_LAG -> {
        node.threads().applyLate(true);
        later(() -> node.threads().applyLate(false));
      }
    }
  }

  /**
   * Skews a wall clock. A run always skews the clock of the same host, because the correct clocks
   * can outvote one wrong clock but not two.
   */
  private void setClock() {
    long byNs = random.scaled(MIN_CLOCK_SKEW_NS, MAX_CLOCK_SKEW_NS);
    long signedNs = random.happens(0.5) ? byNs : -byNs;
    if (wrongClock == parameters.nodes()) {
      sim.watchdog().jumpClock(signedNs);
    } else {
      sim.node(wrongClock).jumpClock(signedNs);
    }
  }

  /** Gives a running process a reason to turn clients away, and later withdraws that reason. */
  private void restrict(SimNode node, BiConsumer<HostConditions, String> reason) {
    if (node.isUp()) {
      HostConditions host = node.pipeline().host();
      reason.accept(host, SHORTAGE);
      later(() -> reason.accept(host, null));
    }
  }

  private void fillDisk(SimNode node) {
    restrict(node, HostConditions::stopIntake);
    if (sim.incomingLink().isPresent() && random.happens(0.5)) {
      restrict(node, (host, why) -> host.hasSpaceForLinks(why == null));
    }
  }

  private long lasting() {
    return random.about(parameters.meanFaultNs());
  }

  private void later(Runnable action) {
    later(lasting(), action);
  }

  /**
   * Schedules an action to run after a delay. {@link #heal} runs all pending actions immediately.
   */
  public void later(long afterNs, Runnable action) {
    repairs.add(new Repair(sim.nowNs() + afterNs, action));
    nextNs = earliestNs();
  }

  private void crash(SimNode node) {
    if (node.isUp()) {
      node.crash(false, downNs());
    }
  }

  private void blink() {
    int primaryId = sim.watchdog().view().primaryId();
    if (primaryId >= 0 && sim.node(primaryId).isUp()) {
      sim.node(primaryId).crash(false, random.about(parameters.stepNs()));
    }
  }

  /**
   * Handles a view change. If the change is a promotion and the run includes {@link
   * Fault#BLINK_AFTER_PROMOTION}, schedules a crash of the new primary.
   */
  void onRegister(View former, View next) {
    boolean isPromotion = former.primaryId() != next.primaryId();
    if (!isInjecting || !isPromotion || !parameters.has(Fault.BLINK_AFTER_PROMOTION)) {
      return;
    }
    SimNode node = sim.node(next.primaryId());
    later(
        promotions.about(PROMOTION_NS),
        () -> {
          if (node.isUp() && promotions.happens(0.7)) {
            node.crash(false, promotions.about(parameters.stepNs()));
            if (sim.watchdog().isUp() && promotions.happens(0.7)) {
              sim.watchdog().crash(promotions.about(parameters.meanDownNs()));
            }
          }
        });
  }

  private void isolatePrimary() {
    int primaryId = sim.watchdog().view().primaryId();
    if (primaryId >= 0) {
      cut(primaryId, sim.watchdog().endpoint(), 0, 3 * lasting());
    }
  }

  /** Partitions a node from the other nodes and the watchdogs for a while. It still receives. */
  void silence(SimNode node, long forNs, SimRandom ofFault) {
    random = ofFault;
    for (int id = 0; id < parameters.nodes(); id++) {
      if (id != node.id()) {
        cut(node.endpoint(), id, 2, forNs);
      }
    }
    sim.watchdogs().forEach(watchdog -> cut(node.endpoint(), watchdog.endpoint(), 2, forNs));
  }

  private long downNs() {
    return random.happens(0.3)
        ? random.about(parameters.stepNs())
        : random.about(parameters.meanDownNs());
  }

  private void crashAll() {
    for (int id = 0; id < parameters.nodes(); id++) {
      SimNode node = sim.node(id);
      if (node.isUp()) {
        if (random.happens(0.5)) {
          node.crash(random.happens(0.5) && parameters.has(Fault.POWER_LOSS), downNs());
        } else {
          node.armCrash(1 + random.below(20), false);
        }
      }
    }
  }

  private void losePower(SimNode node) {
    if (!node.isUp()) {
      return;
    }
    if (random.happens(0.5)) {
      node.armCrash(1 + random.below(60), true);
    } else {
      node.crash(true, downNs());
    }
  }

  private int otherNode(int id) {
    return (id + 1 + random.below(parameters.nodes() - 1)) % parameters.nodes();
  }

  private void cut(int first, int second) {
    cut(first, second, random.below(3), lasting());
  }

  private void cut(int first, int second, int ways, long forNs) {
    boolean isLost = random.happens(0.5);
    if (ways != 1) {
      sim.network().cut(first, second, isLost);
    }
    if (ways != 2) {
      sim.network().cut(second, first, isLost);
    }
    sim.event(NAME, "partitions endpoints # and #, directions #", first, second, ways);
    later(
        forNs,
        () -> {
          sim.network().reconnect(first, second);
          sim.network().reconnect(second, first);
          sim.event(NAME, "reconnects endpoints # and #", first, second);
        });
  }

  private void delay() {
    int from = random.below(sim.endpoints().endOfClients());
    int to = random.below(sim.endpoints().endOfClients());
    sim.network().slow(from, to, random.scaled(2, 100));
    sim.event(NAME, "slows endpoint # to #", from, to);
    later(() -> sim.network().reconnect(from, to));
  }

  boolean isBackPressured(int nodeId) {
    if (nodeId < isBackPressured.length && isBackPressured[nodeId]) {
      return backPressure.happens(0.9);
    }
    return isInjecting && parameters.has(Fault.BACK_PRESSURE) && backPressure.happens(LONE_REFUSAL);
  }

  public void endBackPressure(int nodeId) {
    isBackPressured[nodeId] = false;
  }

  /** Stops injecting faults. The current faults remain until {@link #heal} is called. */
  public void freeze() {
    isInjecting = false;
    Arrays.fill(dueNs, Long.MAX_VALUE);
    postponed.addAll(repairs);
    repairs.clear();
    nextNs = earliestNs();
  }

  /** Returns whether new faults may still begin. */
  boolean isInjecting() {
    return isInjecting;
  }

  /** Keeps the clients from submitting new operations, while faults are injected. */
  void idleFor(long durationNs) {
    idleUntilNs = sim.nowNs() + durationNs;
  }

  /** Returns whether the clients submit no new operations now. */
  boolean isIdle() {
    return isInjecting && sim.nowNs() < idleUntilNs;
  }

  /** Repairs every fault and stops injecting new ones. */
  void heal() {
    freeze();
    isHealed = true;
    postponed.forEach(repair -> repair.action().run());
    sim.network().heal();
    sim.builds().heal();
    sim.watchdogs().forEach(SimWatchdog::heal);
    mistakes.heal();
    sim.processes().forEach(SimNode::heal);
    for (ClientProcess client : sim.clients()) {
      client.heal();
    }
    sim.event(NAME, "repairs all faults");
    new SimOperator(sim).start();
  }

  public List<SingleFault> happened() {
    return List.copyOf(happened);
  }

  public BatchSplits splits() {
    return splits;
  }

  public OperatorMistakes mistakes() {
    return mistakes;
  }

  boolean isHealed() {
    return isHealed;
  }
}
