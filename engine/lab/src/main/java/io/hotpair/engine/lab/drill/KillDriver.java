package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.drill.proof.AnswerLog;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.PairObserver;
import io.hotpair.engine.lab.harness.ProcessFleet;
import io.hotpair.engine.lab.harness.load.LoadRunner;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Performs the planned kills, and restarts every dead process, including those killed from outside
 * the drill. Call {@link #step} regularly. Not thread-safe.
 */
final class KillDriver {
  private static final double NS_PER_MS = 1e6;
  private static final int SIGKILL_EXIT = 137;

  /**
   * How long a newly promoted primary serves before it is killed too, in a drill with consecutive
   * kills.
   */
  private static final long SUCCESSOR_SERVES_NS = 1_000_000_000;

  /** The target takes its snapshot once the state has about one in this many of its operations. */
  private static final int SNAPSHOT_SHARE = 4;

  private final DrillPlan plan;
  private final DrilledSystem system;
  private final ProcessFleet fleet;
  private final DrilledComponent entry;
  private final Screen screen;
  private final DrillClient client;
  private final LoadRunner load;
  private final AnswerLog answers;
  private final DrillSnapshots snapshots;
  private final Succession succession;
  private final Map<String, Long> restartsAtNs = new LinkedHashMap<>();
  private int plannedKills;

  /**
   * Creates the driver. Kills are timed by the progress of the given client, which is the drill's
   * first client.
   */
  KillDriver(
      DrillPlan plan,
      DrilledSystem system,
      Screen screen,
      DrillClient client,
      DrillSnapshots snapshots) {
    this.snapshots = snapshots;
    this.plan = plan;
    this.system = system;
    this.screen = screen;
    fleet = system.fleet();
    entry = system.entry();
    this.client = client;
    load = client.load();
    answers = client.answers();
    succession = new Succession(plan.killsInTurn());
  }

  void step() throws IOException {
    for (ChildProcess process : fleet.all()) {
      if (!process.isAlive() && !isKnownDead(process.name())) {
        requireKilled(process);
        onKilled(process, System.nanoTime(), true);
      }
    }
    succession.nextBack(this::isBack).ifPresent(node -> restartLater(node, System.nanoTime()));
    for (String name : List.copyOf(restartsAtNs.keySet())) {
      if (System.nanoTime() - restartsAtNs.get(name) >= 0 && !fleet.process(name).isAlive()) {
        restartsAtNs.remove(name);
        printIfNoNodeIsLeft();
        screen.note(
            "restarted",
            titleOf(name)
                + (snapshots.hasAnyIn(name) ? " from its snapshot" : "")
                + ", pid "
                + fleet.start(name).pid());
      }
    }
    if (client.isFlowing() && isKillDue()) {
      plannedKills++;
      ChildProcess process = fleet.process(target());
      long atNs = System.nanoTime();
      process.kill();
      onKilled(process, atNs, false);
    }
  }

  /**
   * Throws if a process exited with an error. Exiting normally or because of an external SIGKILL is
   * allowed.
   */
  private void requireKilled(ChildProcess process) {
    int exitCode = process.exitCode();
    if (exitCode != SIGKILL_EXIT && exitCode != 0) {
      throw new CommandException(
              process.name()
                  + " exited unexpectedly with exit code "
                  + exitCode
                  + ": "
                  + process.lastLine()
                  + snapshots.suspicion())
          .withTrace(process.lastTrace());
    }
  }

  private void restartLater(String name, long fromNs) {
    restartsAtNs.put(name, fromNs + TimeUnit.MILLISECONDS.toNanos(plan.restartAfterMs()));
  }

  private boolean isKnownDead(String name) {
    return restartsAtNs.containsKey(name) || succession.isHeldBack(name);
  }

  private boolean isKillDue() {
    long dueAt = plan.dueAt(plannedKills, client.pace().count() / plan.clients());
    return plannedKills < plan.kills()
        && answers.answered() > dueAt / SNAPSHOT_SHARE
        && (succession.isUnderWay() ? isSucceeded() : isSettled())
        && snapshots.areTakenIn(target())
        && client.isMeasuring()
        && load.offered() >= dueAt;
  }

  /**
   * Returns whether the next of several consecutive kills may happen. This requires that the last
   * failover is complete, that answers have flowed for {@link #SUCCESSOR_SERVES_NS}, and that the
   * surviving nodes are in the view.
   */
  private boolean isSucceeded() {
    return system.components().stream().allMatch(DrilledComponent::isServiceResumed)
        && entry.observer().areSurvivorsInView()
        && entry.answeredSinceNs(answers) > SUCCESSOR_SERVES_NS;
  }

  private boolean isBack(String process) {
    return entry.site().nameOn(process).map(PairObserver::nodeOf).stream()
        .allMatch(node -> node < 0 || entry.observer().isMember(node));
  }

  /** Returns whether all processes are running and every component is fully redundant. */
  boolean isSettled() {
    return restartsAtNs.isEmpty() && system.isFullyRedundant();
  }

  /**
   * Returns the name of the process to kill. If the drill kills a host, it chooses the host of the
   * primary to which clients connect, because that failure affects clients most.
   */
  private String target() {
    List<Integer> replicas = entry.site().replicaIds();
    return switch (plan.target()) {
      case WATCHDOG -> entry.processOf(Fault.WATCHDOG);
      case WATCHDOG_PRIMARY ->
          entry.processOf(succession.isUnderWay() ? Fault.PRIMARY : Fault.WATCHDOG);
      case PRIMARY, SUCCESSION, HOST -> entry.processOf(Fault.PRIMARY);
      case HOT -> entry.processOf(Fault.HOT);
      case OBSERVER -> entry.site().processOf(replicas.get(replicas.size() - 1));
      case NONE -> throw new IllegalStateException("no kill is planned");
    };
  }

  private String titleOf(String process) {
    return entry.site().nameOn(process).map(entry.site()::titleOf).orElse(process);
  }

  private void onKilled(ChildProcess process, long atNs, boolean isExternal) throws IOException {
    String name = process.name();
    List<String> what = new ArrayList<>();
    for (DrilledComponent each : system.components()) {
      each.site().nameOn(name).ifPresent(part -> what.add(each.onDeath(part, atNs, isExternal)));
    }
    what.add("pid " + process.pid());
    what.add(isExternal ? "killed externally, just detected" : "SIGKILL");
    screen.step(atNs, "killed", titleOf(name) + " (" + String.join(", ", what) + ")");
    boolean isWatchdog = system.site().watchdogs().contains(name);
    boolean isWithRegister = isWatchdog && plan.target() == KillTarget.WATCHDOG_PRIMARY;
    if (isWithRegister) {
      system.loseRegisters(name);
    }
    if (plan.target().isInTurn() && (isWithRegister || !isWatchdog)) {
      succession.onDeath(name);
    } else {
      restartLater(name, atNs);
    }
  }

  private void printIfNoNodeIsLeft() {
    boolean isAnyLeft =
        fleet.all().stream()
            .anyMatch(each -> each.isAlive() && !system.site().watchdogs().contains(each.name()));
    if (!isAnyLeft && load.answered() > 0) {
      screen.note(
          "nobody",
          String.format(
              Locale.ROOT,
              "is left to serve: no answer for %.0f ms, %,d operations wait",
              (System.nanoTime() - answers.lastAnswerNs()) / NS_PER_MS,
              load.offered() - load.answered()));
    }
  }

  boolean isDone() {
    return plannedKills >= plan.kills();
  }
}
