package io.hotpair.engine.simulation;

import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Injects the faults of a simulation run, and repairs the temporary ones. */
final class FaultPlan {
  private static final String NAME = "fault";
  private static final long PROMOTION_NS = 10_000_000;
  private static final long LEAST_CLOCK_OFF_NS = 1_000_000_000L;
  private static final long MOST_CLOCK_OFF_NS = 40 * 86_400_000_000_000L;

  private final World world;
  private final Swarm swarm;
  private final Chance promotions;
  private final Chance backPressure;
  private final Fault[] faults;
  private final Chance[] chances;
  private final long[] dueNs;
  private final int[] counts;
  private final List<SingleFault> happened = new ArrayList<>();
  private final List<Repair> repairs = new ArrayList<>();
  private final boolean[] isBackPressured;
  private final MixUps mixUps;
  private final int wrongClock;
  private final List<Repair> postponed = new ArrayList<>();
  private boolean isInjecting = true;
  private boolean isHealed;

  /** The current fault's own generator, so that omitting one fault does not change the others. */
  private Chance chance;

  private record Repair(long atNs, Runnable action) {}

  FaultPlan(World world, Chance chance) {
    this.world = world;
    swarm = world.swarm();
    isBackPressured = new boolean[swarm.nodes()];
    mixUps = new MixUps(world, chance.split());
    promotions = chance.split();
    backPressure = chance.split();
    Map<Fault, Chance> ofKinds = new EnumMap<>(Fault.class);
    for (Fault fault : Fault.values()) {
      ofKinds.put(fault, chance.split());
    }
    wrongClock = ofKinds.get(Fault.CLOCK_HOURS_OFF).below(swarm.nodes() + 1);
    faults = swarm.faults().toArray(new Fault[0]);
    chances = Arrays.stream(faults).map(ofKinds::get).toArray(Chance[]::new);
    dueNs = new long[faults.length];
    counts = new int[faults.length];
    for (int i = 0; i < faults.length; i++) {
      dueNs[i] = chances[i].about(swarm.meanIntervalNs(faults[i]));
    }
  }

  long nextNs() {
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
    long nowNs = world.nowNs();
    for (int i = 0; i < repairs.size(); i++) {
      if (repairs.get(i).atNs() <= nowNs) {
        repairs.remove(i--).action().run();
      }
    }
    for (int i = 0; i < faults.length; i++) {
      if (dueNs[i] <= nowNs) {
        dueNs[i] = nowNs + chances[i].about(swarm.meanIntervalNs(faults[i]));
        chance = chances[i].split();
        SingleFault fault = new SingleFault(faults[i], counts[i]++);
        if (!world.extent().leftOut().contains(fault)) {
          happened.add(fault);
          happen(faults[i]);
        }
      }
    }
  }

  private void happen(Fault fault) {
    SimNode node = world.node(chance.below(swarm.nodes()));
    switch (fault) {
      case CRASH -> crash(node);
      case CRASH_INSIDE -> node.armCrash(1 + chance.below(60), false);
      case BLINK -> blink();
      case CRASH_ALL -> crashAll();
      case POWER_LOSS -> losePower(node);
      case STALL -> node.stall(lasting());
      case SLOW_DISK -> {
        SimDisk disk = node.disk();
        disk.slow(chance.scaled(100_000, 30_000_000));
        later(() -> disk.slow(0));
      }
      case FULL_DISK -> {
        SimDisk disk = node.disk();
        disk.full(true);
        later(() -> disk.full(false));
      }
      case WATCHDOG_CRASH -> {
        SimWatchdog watchdog = world.someWatchdog(chance);
        if (watchdog.isUp()) {
          if (chance.happens(0.5)) {
            watchdog.crash(chance.about(swarm.meanDownNs()));
          } else {
            watchdog.armCrash(1 + chance.below(6));
          }
        }
      }
      case WATCHDOG_STALL -> world.someWatchdog(chance).stall(lasting());
      case CLIENT_CRASH ->
          world.clients()[chance.below(swarm.clients())].crash(chance.about(swarm.meanDownNs()));
      case CUT_NODES -> cut(node.id(), otherNode(node.id()));
      case CUT_WATCHDOG -> cut(node.id(), world.someWatchdog(chance).endpoint());
      case ISOLATE_PRIMARY -> isolatePrimary();
      case CUT_CLIENT -> cut(node.id(), world.clients()[chance.below(swarm.clients())].endpoint());
      case LOSS, REPEAT, BLINK_AFTER_PROMOTION, TIMER_MOVE, LONG_ANSWER -> {
        // Other code injects these faults throughout the run.
      }
      case DELAY -> delay();
      case CLOCK_JUMP -> node.jumpClock(chance.between(-100_000_000, 100_000_000));
      case SERVICE_THROWS -> node.failService();
      case SNAPSHOT -> node.takeSnapshot();
      case UPGRADE -> node.upgrade();
      case CLOCK_HOURS_OFF -> setClock();
      case CLIENT_CLOSE -> world.clients()[chance.below(swarm.clients())].close();
      case SECOND_PROCESS -> {
        SimNode second = mixUps.startSecond(node);
        if (second != null) {
          later(5 * lasting(), () -> mixUps.endSecond(second));
        }
      }
      case WRONG_VOLUME -> {
        SimDisk volume = node.disk();
        if (mixUps.unmount(node)) {
          later(3 * lasting(), () -> mixUps.mount(node, volume));
        }
      }
      case CORRUPTION -> node.corrupt(chance);
      case LOST_DIRECTORY -> mixUps.destroy(node);
      case FORCE_SCRIPT -> mixUps.forceAgain(node.id());
      case MOVE -> {
        if (chance.happens(0.5)) {
          world.watchdog().move(node.id());
        } else {
          world.watchdog().drain(node.id());
        }
      }
      case NODE_LIST -> {
        world.watchdogs().forEach(each -> each.startAnew(id -> id != node.id()));
        later(3 * lasting(), () -> world.watchdogs().forEach(each -> each.startAnew(id -> true)));
      }
      case LOST_REGISTER -> {
        if (!mixUps.isDestroyed()) {
          world.someWatchdog(chance).loseRegister();
        }
      }
      case MIXED_WIRE -> world.builds().change(chance);
      case OTHER_PAIR -> world.watchdog().speakAsOther(node);
      case REGISTER_COPY -> world.watchdog().copyRegister();
      case BACK_PRESSURE -> {
        isBackPressured[node.id()] = true;
        later(() -> isBackPressured[node.id()] = false);
      }
      case APPLY_LAG -> {
        node.applyLate(true);
        later(() -> node.applyLate(false));
      }
    }
  }

  /** Skews the clock of one fixed host, because two wrong clocks could not be outvoted. */
  private void setClock() {
    long byNs = chance.scaled(LEAST_CLOCK_OFF_NS, MOST_CLOCK_OFF_NS);
    long signedNs = chance.happens(0.5) ? byNs : -byNs;
    if (wrongClock == swarm.nodes()) {
      world.watchdog().jumpClock(signedNs);
    } else {
      world.node(wrongClock).jumpClock(signedNs);
    }
  }

  private long lasting() {
    return chance.about(swarm.meanFaultNs());
  }

  private void later(Runnable action) {
    later(lasting(), action);
  }

  /** Schedules an action. {@link #heal} runs it early. */
  void later(long afterNs, Runnable action) {
    repairs.add(new Repair(world.nowNs() + afterNs, action));
  }

  private void crash(SimNode node) {
    if (node.isUp()) {
      node.crash(false, downNs());
    }
  }

  private void blink() {
    int primaryId = world.watchdog().view().primaryId();
    if (primaryId >= 0 && world.node(primaryId).isUp()) {
      world.node(primaryId).crash(false, chance.about(swarm.stepNs()));
    }
  }

  /** Schedules a crash of the new primary after a promotion, if the run has that fault. */
  void onRegister(View former, View next) {
    boolean isPromotion = former.primaryId() != next.primaryId();
    if (!isInjecting || !isPromotion || !swarm.has(Fault.BLINK_AFTER_PROMOTION)) {
      return;
    }
    SimNode node = world.node(next.primaryId());
    later(
        promotions.about(PROMOTION_NS),
        () -> {
          if (node.isUp() && promotions.happens(0.7)) {
            node.crash(false, promotions.about(swarm.stepNs()));
            if (world.watchdog().isUp() && promotions.happens(0.7)) {
              world.watchdog().crash(promotions.about(swarm.meanDownNs()));
            }
          }
        });
  }

  private void isolatePrimary() {
    int primaryId = world.watchdog().view().primaryId();
    if (primaryId >= 0) {
      cut(primaryId, world.watchdog().endpoint(), 0, 3 * lasting());
    }
  }

  private long downNs() {
    return chance.happens(0.3) ? chance.about(swarm.stepNs()) : chance.about(swarm.meanDownNs());
  }

  private void crashAll() {
    for (int id = 0; id < swarm.nodes(); id++) {
      SimNode node = world.node(id);
      if (node.isUp()) {
        if (chance.happens(0.5)) {
          node.crash(chance.happens(0.5) && swarm.has(Fault.POWER_LOSS), downNs());
        } else {
          node.armCrash(1 + chance.below(20), false);
        }
      }
    }
  }

  private void losePower(SimNode node) {
    if (!node.isUp()) {
      return;
    }
    if (chance.happens(0.5)) {
      node.armCrash(1 + chance.below(60), true);
    } else {
      node.crash(true, downNs());
    }
  }

  private int otherNode(int id) {
    return (id + 1 + chance.below(swarm.nodes() - 1)) % swarm.nodes();
  }

  private void cut(int first, int second) {
    cut(first, second, chance.below(3), lasting());
  }

  private void cut(int first, int second, int ways, long forNs) {
    boolean isLost = chance.happens(0.5);
    if (ways != 1) {
      world.network().cut(first, second, isLost);
    }
    if (ways != 2) {
      world.network().cut(second, first, isLost);
    }
    world.event(NAME, "partitions endpoints # and #, directions #", first, second, ways);
    later(
        forNs,
        () -> {
          world.network().mend(first, second);
          world.network().mend(second, first);
          world.event(NAME, "reconnects endpoints # and #", first, second);
        });
  }

  private void delay() {
    int from = chance.below(world.endpoints());
    int to = chance.below(world.endpoints());
    world.network().slow(from, to, chance.scaled(2, 100));
    world.event(NAME, "slows endpoint # to #", from, to);
    later(() -> world.network().mend(from, to));
  }

  boolean isBackPressured(int nodeId) {
    return nodeId < isBackPressured.length && isBackPressured[nodeId] && backPressure.happens(0.9);
  }

  void endBackPressure(int nodeId) {
    isBackPressured[nodeId] = false;
  }

  /** Stops injecting faults. The current faults remain until {@link #heal} is called. */
  void freeze() {
    isInjecting = false;
    Arrays.fill(dueNs, Long.MAX_VALUE);
    postponed.addAll(repairs);
    repairs.clear();
  }

  /** Returns whether new faults may still begin. */
  boolean isInjecting() {
    return isInjecting;
  }

  /** Repairs every fault and stops injecting new ones. */
  void heal() {
    freeze();
    isHealed = true;
    postponed.forEach(repair -> repair.action().run());
    world.network().heal();
    world.builds().heal();
    world.watchdogs().forEach(SimWatchdog::heal);
    mixUps.heal();
    world.processes().forEach(SimNode::heal);
    for (SimClient client : world.clients()) {
      client.heal();
    }
    world.event(NAME, "repairs all faults");
    new SimOperator(world).start();
  }

  List<SingleFault> happened() {
    return List.copyOf(happened);
  }

  MixUps mixUps() {
    return mixUps;
  }

  boolean isHealed() {
    return isHealed;
  }
}
