package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.watchdog.status.AcceptancePlan;
import io.hotpair.engine.kernel.watchdog.status.AwaitedNode;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.Remedy;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A simulated operator who unblocks the watchdog (L2). The operator carries out the first feasible
 * remedy that the watchdog suggests, and does nothing else. The operator knows only what the
 * watchdog reports and which directories exist, so a wrong or incomplete remedy fails the run.
 */
final class SimOperator {
  private static final String NAME = "operator";
  private static final long CHECK_INTERVAL_NS = 200_000_000;
  private static final long RETRY_INTERVAL_NS = 2_000_000;

  private final SimRun sim;

  /**
   * The reason why the watchdog was blocked at the previous check, or null. The operator acts only
   * if two consecutive checks find the same reason.
   */
  private Blocker previous;

  SimOperator(SimRun sim) {
    this.sim = sim;
  }

  /** Checks the watchdogs regularly from now on. */
  void start() {
    sim.faults().later(CHECK_INTERVAL_NS, this::check);
  }

  private void check() {
    start();
    SimWatchdog watchdog = responsibleWatchdog();
    Blocker blocker = watchdog == null ? null : watchdog.protocol().blocker().orElse(null);
    if (blocker == null
        || previous == null
        || !blocker.reason().code().equals(previous.reason().code())) {
      previous = blocker;
      return;
    }
    previous = null;
    for (Remedy remedy : blocker.remedies()) {
      if (carryOut(remedy, watchdog)) {
        sim.event(
            NAME,
            "resolves " + blocker.reason().code() + " with " + remedy.getClass().getSimpleName());
        sim.count("remedies");
        return;
      }
    }
  }

  /** Returns the active watchdog, or else the standby with the newest register. */
  private SimWatchdog responsibleWatchdog() {
    return sim.watchdogs().stream()
        .filter(SimWatchdog::isUp)
        .max(
            Comparator.comparing((SimWatchdog each) -> each.protocol().state().isActive())
                .thenComparingLong(SimWatchdog::registerId))
        .orElse(null);
  }

  /** Carries out a remedy that the watchdog suggests. Returns false if the remedy is impossible. */
  private boolean carryOut(Remedy remedy, SimWatchdog watchdog) {
    if (remedy instanceof Remedy.StartNodes start) {
      return startNodes(start.nodes());
    }
    if (remedy instanceof Remedy.ListNodes) {
      watchdog.restartWithNodes(nodeId -> true);
    } else if (remedy instanceof Remedy.InstallBuild build) {
      sim.builds().install(watchdog.endpoint(), build.wireVersion());
    } else if (remedy instanceof Remedy.CreateRegister) {
      createRegister(watchdog);
    } else if (remedy instanceof Remedy.AcceptRegister) {
      AcceptancePlan plan = watchdog.protocol().planAcceptance(Set.of());
      sim.line(NAME, OperatorTexts.describe(plan));
      long version = plan.version();
      confirm(
          watchdog,
          () ->
              new OperatorDecision(OperatorDecision.Kind.ACCEPT_REGISTER, SimRun.NOBODY, version));
    } else if (remedy instanceof Remedy.ForcePromotion
        || remedy instanceof Remedy.PromoteInactiveSite) {
      confirm(
          watchdog,
          () ->
              watchdog.protocol().planPromotion(SimRun.NOBODY, watchdog.monotonicNs()).decision());
    } else {
      // No simulated directory moves, and what was destroyed has no backup to restore.
      return false;
    }
    return true;
  }

  /**
   * Starts each awaited node whose directory still exists. Returns false if a directory is missing
   * or its node refuses to start, and there was nothing else to start.
   */
  private boolean startNodes(List<AwaitedNode> nodes) {
    boolean isComplete = true;
    boolean hasActed = false;
    for (AwaitedNode awaited : nodes) {
      isComplete &= !isRefusingToStart(awaited.nodeId());
      if (awaited.served() == null) {
        continue; // any process will do, and each node has one that is running
      }
      Optional<SimDisk> directory =
          sim.disks().stream().filter(disk -> disk.isAt(awaited.served())).findFirst();
      isComplete &= directory.isPresent();
      hasActed |= directory.isPresent() && runOnly(awaited.nodeId(), directory.get());
    }
    return isComplete || hasActed;
  }

  private boolean isRefusingToStart(int nodeId) {
    return sim.processes().stream()
        .anyMatch(
            process -> process.id() == nodeId && !process.isEnded() && process.isRefusingToStart());
  }

  /**
   * Makes a node run in the given directory, and stops the node's other processes. Returns false if
   * nothing had to change.
   */
  private boolean runOnly(int nodeId, SimDisk directory) {
    boolean hasActed = false;
    for (SimNode process : sim.processes()) {
      if (process.id() == nodeId && process.hasUsed(directory)) {
        hasActed |= process.isEnded() || process.disk() != directory;
        process.revive();
        if (process.disk() != directory) {
          process.restartOn(directory);
        }
      } else if (process.id() == nodeId && !process.isEnded()) {
        process.end();
        hasActed = true;
      }
    }
    return hasActed;
  }

  private void createRegister(SimWatchdog creator) {
    sim.checks().onNewCluster();
    for (SimWatchdog watchdog : sim.watchdogs()) {
      watchdog.restartForNewCluster(watchdog == creator);
    }
    sim.processes().forEach(process -> process.restartOn(process.disk()));
  }

  /**
   * Repeats an operator's decision, such as a forced promotion, until the watchdog has completed
   * it. {@code hotpair promote} does the same.
   */
  private void confirm(SimWatchdog watchdog, Supplier<OperatorDecision> plan) {
    try {
      OperatorDecision decision = plan.get();
      if (watchdog.protocol().confirm(decision, watchdog.monotonicNs())) {
        sim.line(NAME, OperatorTexts.done(decision, watchdog.protocol().view()));
      } else {
        sim.faults().later(RETRY_INTERVAL_NS, () -> confirm(watchdog, () -> decision));
      }
    } catch (SpentDecisionException | IllegalStateException e) {
      sim.line(NAME, "the watchdog rejects the command: " + e.getMessage());
    }
  }
}
