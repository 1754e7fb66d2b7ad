package io.hotpair.engine.drill;

import io.hotpair.engine.drill.proof.AnswerGap;
import io.hotpair.engine.drill.proof.AnswerLog;
import io.hotpair.engine.harness.ChildProcess;
import io.hotpair.engine.harness.PairObserver;
import io.hotpair.engine.harness.ProcessFleet;
import io.hotpair.engine.harness.load.LoadRunner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The course of a drill, from whole system to whole system: kills when it is time, restarts what
 * died, and shows what happens. One thread; {@link #step} does what is due.
 */
final class DrillRun {
  private static final double NS_PER_MS = 1e6;

  /** How long a successor serves before it dies as well. */
  private static final long REIGN_NS = 1_000_000_000;

  private final DrillPlan plan;
  private final DrilledSystem system;
  private final ProcessFleet fleet;
  private final DrilledComponent entry;
  private final Screen screen;
  private final LoadRunner load;
  private final AnswerLog answers;
  private final ProgressView progress;
  private final Restarts restarts;
  private final Optional<FaultDriver> faults;
  private final Optional<Succession> succession;
  private final List<String> troubles = new ArrayList<>();
  private int plannedKills;

  /** The client is the drill's first. */
  DrillRun(
      DrillPlan plan,
      DrilledSystem system,
      Screen screen,
      DrillClient client,
      Optional<FaultDriver> faults) {
    this.plan = plan;
    this.system = system;
    this.screen = screen;
    this.faults = faults;
    fleet = system.fleet();
    entry = system.entry();
    load = client.load();
    answers = client.answers();
    progress = new ProgressView(screen, entry, Math.max(1, plan.count() / plan.clients()));
    restarts = new Restarts(fleet, plan.restartAfterMs());
    succession =
        switch (plan.target()) {
          case SUCCESSION -> Optional.of(new Succession(entry.site().nodeIds().size()));
          case WATCHDOG_PRIMARY -> Optional.of(new Succession(2));
          default -> Optional.empty();
        };
  }

  /** Does what is due. */
  void step() throws IOException {
    system.poll();
    for (ChildProcess process : fleet.all()) {
      if (!process.isAlive() && !isKnownDead(process.name())) {
        Restarts.requireKilled(process);
        onKilled(process, System.nanoTime(), true);
      }
    }
    succession
        .flatMap(each -> each.nextBack(this::isBack))
        .ifPresent(node -> restarts.add(node, System.nanoTime()));
    for (String name : restarts.due()) {
      tellIfNobodyIsLeft();
      screen.note("restarted", titleOf(name) + ", pid " + restarts.start(name).pid());
    }
    if (load.isFlowing() && isKillDue()) {
      plannedKills++;
      ChildProcess process = fleet.process(target());
      long atNs = System.nanoTime();
      process.kill();
      onKilled(process, atNs, false);
    }
    if (faults.isPresent()) {
      faults.get().step(load.isFlowing(), isSettled(), answers);
    }
    if (load.startNs() != 0 && !screen.isZeroed()) {
      screen.zero(load.startNs());
      screen.note(
          "load", String.format(Locale.ROOT, "%,d operations at %,d/s", plan.count(), plan.rate()));
    }
    entry.tellGaps(load, answers);
    progress.showNowAndThen(load);
  }

  private boolean isKnownDead(String name) {
    return restarts.isAwaited(name)
        || (succession.isPresent() && succession.get().isHeldBack(name));
  }

  private boolean isKillDue() {
    return plannedKills < plan.kills()
        && load.offered() >= plan.dueAt(plannedKills)
        && (isUnderWay() ? isSucceeded() : isSettled());
  }

  private boolean isUnderWay() {
    return succession.isPresent() && succession.get().isUnderWay();
  }

  /** Whether answers have gone on for a while since the last kill, and the next one is ready. */
  private boolean isSucceeded() {
    return system.components().stream().allMatch(DrilledComponent::isCarriedOn)
        && entry.observer().isWholeButForTheDead()
        && entry.answeredSinceNs(answers) > REIGN_NS;
  }

  private boolean isBack(String process) {
    return entry.site().nameOn(process).map(PairObserver::nodeOf).stream()
        .allMatch(node -> node < 0 || entry.observer().isMember(node));
  }

  /** Whether everything runs, and all is whole. */
  boolean isSettled() {
    return restarts.areNone() && system.isWhole();
  }

  /** The host on which clients are answered first feels a death most. */
  private String target() {
    int primary = entry.observer().primary();
    List<Integer> followers = entry.site().followerIds();
    return switch (plan.target()) {
      case WATCHDOG -> entry.observer().decider();
      case WATCHDOG_PRIMARY ->
          isUnderWay() ? entry.site().processOf(primary) : entry.observer().decider();
      case PRIMARY, SUCCESSION, HOST -> entry.site().processOf(primary);
      case HOT -> entry.site().processOf(entry.observer().otherThan(primary));
      case OBSERVER -> entry.site().processOf(followers.get(followers.size() - 1));
      case NONE -> throw new IllegalStateException("nothing is to be killed");
    };
  }

  private String titleOf(String process) {
    return entry.site().nameOn(process).map(entry.site()::titleOf).orElse(process);
  }

  private void onKilled(ChildProcess process, long atNs, boolean isByHand) throws IOException {
    String name = process.name();
    List<String> what = new ArrayList<>();
    for (DrilledComponent each : system.components()) {
      each.site().nameOn(name).ifPresent(part -> what.add(each.onDeath(part, atNs, isByHand)));
    }
    what.add("pid " + process.pid());
    what.add(isByHand ? "by hand, just noticed" : "SIGKILL");
    screen.event(atNs, "killed", titleOf(name) + " (" + String.join(", ", what) + ")");
    boolean isWatchdog = system.site().watchdogs().contains(name);
    boolean isWithRegister = isWatchdog && plan.target() == KillTarget.WATCHDOG_PRIMARY;
    if (isWithRegister) {
      system.loseRegisters(name);
    }
    if (succession.isPresent() && (isWithRegister || !isWatchdog)) {
      succession.get().onDeath(name);
    } else {
      restarts.add(name, atNs);
    }
  }

  private void tellIfNobodyIsLeft() {
    boolean isAnyLeft =
        fleet.all().stream()
            .anyMatch(each -> each.isAlive() && !system.site().watchdogs().contains(each.name()));
    if (!isAnyLeft && load.answered() > 0) {
      screen.note(
          "nobody",
          String.format(
              Locale.ROOT,
              "is left to answer: no answer for %.0f ms, %,d operations wait",
              (System.nanoTime() - answers.lastAnswerNs()) / NS_PER_MS,
              load.offered() - load.answered()));
    }
  }

  /** Takes note of something that went wrong. */
  void trouble(String what) {
    troubles.add(what);
    screen.note("TROUBLE", what);
  }

  /** Whether all that was planned was done, and all faults were got over. */
  boolean isOver() {
    return plannedKills >= plan.kills() && faults.map(FaultDriver::isDone).orElse(true);
  }

  List<AnswerGap> faults() {
    return faults.map(FaultDriver::gaps).orElse(List.of());
  }

  List<String> troubles() {
    return troubles;
  }
}
