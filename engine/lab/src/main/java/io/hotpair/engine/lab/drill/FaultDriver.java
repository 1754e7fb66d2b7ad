package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.drill.Fault.Action;
import io.hotpair.engine.lab.drill.proof.AnswerGap;
import io.hotpair.engine.lab.drill.proof.AnswerLog;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.Signals;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Injects the planned faults in turn, and waits for full redundancy after each injection. {@link
 * KillDriver} restarts the processes that a fault kills. Call {@link #step} regularly. Not
 * thread-safe.
 */
final class FaultDriver {
  private static final long NS_PER_MS = 1_000_000;
  private static final int FIRST_DELAY_MS = 200;
  private static final int RANDOM_DELAY_MS = 1000;
  private static final int STORM_KILLS = 5;
  private static final int STORM_PAUSE_MS = 1200;
  private static final long NOTICE_NS = 300 * NS_PER_MS;

  private final DrillPlan plan;
  private final DrillClient client;
  private final DrilledSystem system;
  private final KillableClients killableClients;
  private final DrillSnapshots snapshots;
  private final Screen screen;
  private final SplittableRandom random;
  private final Consumer<String> onProblem;
  private final List<FaultGap> gaps = new ArrayList<>();
  private final List<Saturation.Outage> outages = new ArrayList<>();
  private Fault fault;
  private NetworkFault network;
  private long removalsBefore;
  private State state = State.CALM;
  private List<String> names = List.of();
  private long dueNs;
  private boolean isScheduled;
  private long startedAtNs;
  private long healedAtNs;
  private int killsLeft;

  private enum State {
    CALM,
    DISTURBED,
    HEALING
  }

  /** Creates the driver. If the plan has no fault, {@link #isDone} is true immediately. */
  FaultDriver(
      DrillPlan plan,
      DrilledSystem system,
      DrillClient client,
      KillableClients killableClients,
      DrillSnapshots snapshots,
      Screen screen,
      Consumer<String> onProblem) {
    this.plan = plan;
    this.client = client;
    this.system = system;
    this.killableClients = killableClients;
    this.snapshots = snapshots;
    this.screen = screen;
    this.onProblem = onProblem;
    random = new SplittableRandom(plan.seed());
  }

  /** Returns whether all faults were injected and the cluster recovered from each of them. */
  boolean isDone() {
    return gaps.size() == plan.faults();
  }

  /** Returns the client's longest gap between answers for each fault. */
  List<FaultGap> gaps() {
    return gaps;
  }

  /** Returns the periods in which the faults may have delayed answers. */
  List<Saturation.Outage> outages() {
    return outages;
  }

  /**
   * Starts or ends a fault if that is due. Call this method repeatedly until {@link #isDone}
   * returns true.
   *
   * @param isSettled whether all processes are running and the cluster is fully redundant
   */
  void step(boolean isSettled) throws IOException {
    boolean isFlowing = client.isFlowing();
    AnswerLog answers = client.answers();
    fault = plan.faultKinds().get(gaps.size() % plan.faultKinds().size());
    long nowNs = System.nanoTime();
    switch (state) {
      case CALM -> {
        // Wait for a first answer, because a gap is measured from the previous answer.
        boolean isReady = client.isMeasuring() && isSettled && answers.answered() > 0;
        if (!isReady || (fault.isOfClient() && !killableClients.isFlowing())) {
          return;
        }
        if (!isScheduled) {
          isScheduled = true;
          dueNs = nowNs + (FIRST_DELAY_MS + random.nextInt(RANDOM_DELAY_MS)) * NS_PER_MS;
        } else if (nowNs - dueNs >= 0 && haveTargetsSnapshots()) {
          start(nowNs);
        }
      }
      case DISTURBED -> disturb(nowNs);
      case HEALING -> {
        // The gap ends only with a new answer, unless the load has already ended.
        boolean isAnswering = !isFlowing || answers.lastAnswerNs() > healedAtNs;
        if (isSettled && isAnswering && nowNs - healedAtNs > NOTICE_NS) {
          AnswerGap gap = answers.longestGap(startedAtNs, nowNs);
          gaps.add(new FaultGap(fault, gap, system.entry().observer().removals() - removalsBefore));
          outages.add(new Saturation.Outage(startedAtNs, resumedAtNs(gap)));
          screen.step(
              nowNs,
              "settled",
              String.format(
                  Locale.ROOT,
                  "fully redundant %.0f ms after %s ended; longest gap between answers %.1f ms",
                  (double) (nowNs - healedAtNs) / NS_PER_MS,
                  fault,
                  gap.lengthMs()));
          checkProgress(answers);
          state = State.CALM;
          isScheduled = false;
        }
      }
    }
  }

  private boolean haveTargetsSnapshots() {
    boolean isKilling = fault.action() == Action.KILL || fault.action() == Action.STORM;
    return !isKilling
        || fault.targets().stream().map(system.entry()::processOf).allMatch(snapshots::areTakenIn);
  }

  /** Returns whether a fault has begun, and the cluster has not recovered from it yet. */
  boolean isActive() {
    return state != State.CALM;
  }

  /** Returns when the fault had ended and the longest gap that it caused was over. */
  private long resumedAtNs(AnswerGap gap) {
    return gap.isKnown() ? Math.max(healedAtNs, gap.toNs()) : healedAtNs;
  }

  private void checkProgress(AnswerLog answers) {
    // A kill is instantaneous, but its effect lasts until the process is restarted.
    long awayNs = fault.action() == Action.KILL ? plan.restartAfterMs() * NS_PER_MS : 0;
    long endNs = healedAtNs + awayNs;
    long intervalNs = TimeUnit.SECONDS.toNanos(plan.clients()) / client.pace().rate();
    ProgressCheck.of(fault, plan.settings(), intervalNs)
        .flatMap(check -> check.problem(startedAtNs, endNs, answers.longestGap(endNs, endNs)))
        .ifPresent(onProblem);
  }

  private void start(long nowNs) {
    state = State.DISTURBED;
    startedAtNs = nowNs;
    dueNs = nowNs;
    removalsBefore = system.entry().observer().removals();

    names = fault.targets().stream().map(system.entry()::processOf).toList();
    screen.note("fault", fault + (names.isEmpty() ? "" : " (" + String.join(", ", names) + ")"));
    killsLeft = fault.action() == Action.STORM ? STORM_KILLS : 1;
    // Read the clock again, because the commands that inject a fault take milliseconds.
    if (fault.action() == Action.STOP) {
      Signals.stop(processes());
      dueNs = System.nanoTime() + plan.faultForMs() * NS_PER_MS;
    } else if (fault.isOfLinks()) {
      network = new NetworkFault(fault, names, system.site().testbed().lab());
      network.start(client.pace().rate());
      dueNs = System.nanoTime() + network.lengthMs(plan.faultForMs()) * NS_PER_MS;
    }
  }

  private void disturb(long nowNs) {
    if (nowNs - dueNs < 0) {
      if (fault.isOfLinks()) {
        network.step(nowNs - startedAtNs);
      }
      return;
    }
    switch (fault.action()) {
      case KILL, STORM -> {
        if (!processes().stream().allMatch(ChildProcess::isAlive)) {
          return;
        }
        processes().forEach(ChildProcess::kill);
        if (fault.isOfClient()) {
          killableClients.start(client.pace());
        }
        killsLeft--;
        dueNs = nowNs + random.nextInt(STORM_PAUSE_MS) * NS_PER_MS;
        if (killsLeft > 0) {
          return;
        }
      }
      case STOP -> Signals.resume(processes());
      default -> network.end();
    }
    healedAtNs = nowNs;
    state = State.HEALING;
    screen.note("healed", fault.toString());
  }

  private List<ChildProcess> processes() {
    return names.stream()
        .map(name ->
            name.equals(Fault.CLIENT) ? killableClients.current() : system.fleet().process(name))
        .toList();
  }
}
