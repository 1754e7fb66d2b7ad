package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.status.AcceptancePlan;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.PromotionPlan;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.status.Remedy;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.cluster.Blackout;
import io.hotpair.engine.lab.simulator.cluster.Remounts;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.HistoryLoss.Cause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A run in which an operator recovers from lost hosts (R1 to R3). The other kinds of run avoid
 * every loss, so their operator never gives up a history. Here the {@link
 * io.hotpair.engine.lab.simulator.cluster.History} loses what the plan announces, and everything
 * else must survive the return of the abandoned processes.
 */
public final class Recoveries {
  private static final String NAME = "operator";
  private static final long MEAN_PAUSE_NS = 20_000_000;
  private static final long FAILOVER_NS = 1_000_000_000;
  private static final long FINE_STEP_NS = 100_000;
  private static final int MAX_ATTEMPTS = 5;
  private static final long FSYNC_INTERVAL_NS = 250_000_000;

  private final SimRun sim;
  private final SimRandom random;
  private final List<SimNode> nodes;

  /** The actions that bring back what the current incident has taken away. */
  private final List<Runnable> returns = new ArrayList<>();

  public Recoveries(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
    nodes = List.copyOf(sim.processes().subList(0, sim.parameters().nodes()));
  }

  public void run() {
    fsyncRegularly();
    for (int incidents = 1 + random.below(3); incidents > 0; incidents--) {
      incident();
    }
    settle();
  }

  /** Loses hosts, recovers as an operator would, and lets the abandoned processes return. */
  void incident() {
    pause();
    settle();
    switch (random.below(10)) {
      case 0, 1 -> moveVolume();
      case 2 -> acceptOldCopies();
      case 3 -> promoteBothSides();
      case 4 -> new Remounts(sim).withLongerJournal();
      case 5 -> new Remounts(sim).withReport();
      case 6 -> cutPower();
      case 7 -> declareRollback();
      default -> promoteStaleNode();
    }
    bringBack();
  }

  /** A loss that no operator has decided stays visible until one confirms it (H2). */
  private void cutPower() {
    if (new Blackout(sim).run(random.happens(0.25))) {
      settle();
      serve();
      sim.checks().losses().requireUnconfirmed();
      sim.require(() -> {
        sim.watchdog()
            .decide(
                (protocol, nowNs) -> protocol.losses().confirm(protocol.view().version(), nowNs));
        return !sim.watchdog().register().metadata().loss().isUnconfirmed();
      });
      sim.reach(Situation.LOSS_CONFIRMED);
    }
  }

  /** Nothing else reveals a rollback in place, so the copies may as well be up to date (H2). */
  private void declareRollback() {
    if (random.happens(0.7)) {
      nodes.forEach(SimNode::end);
      nodes.forEach(node -> returns.add(node::revive));
    }
    sim.require(() ->
        sim.watchdog()
            .decide((protocol, nowNs) ->
                protocol.losses().declareRollback(protocol.view().version(), nowNs)));
    sim.checks().losses().onLoss(Cause.ROLLBACK);
    sim.reach(Situation.ROLLBACK_DECLARED);
  }

  /** Loses whatever the cluster commits during an action. Only one node serves afterwards. */
  void loseResultsOf(Runnable action) {
    SimNode chosen = someNode();
    takeOut(chosen);
    action.run();
    loseAllBut(chosen);
    promote(chosen, restartOneWatchdog(false));
  }

  /** Loses a site, and promotes a node of the other, unless that serves by itself. */
  void loseSite(Site lost) {
    lose(process -> lost.has(process.id()) || process.isObserver());
    for (SimWatchdog watchdog : sim.watchdogs()) {
      if (watchdog.isIn(lost)) {
        watchdog.suspend();
        returns.add(watchdog::heal);
      }
    }
    if (!sim.await(
        () ->
            !lost.has(primary().id()) && lost.membersIn(sim.watchdog().view()) == 0 && isServing(),
        FAILOVER_NS / 2)) {
      List<SimWatchdog> left = sim.watchdogs().stream().filter(each -> !each.isIn(lost)).toList();
      promote(
          random.oneOf(nodes.stream().filter(node -> !lost.has(node.id())).toList()),
          left.stream()
              .filter(each -> each.isUp() && each.protocol().state().isActive())
              .max(Comparator.comparingLong(each -> each.view().version()))
              .orElseGet(() -> random.oneOf(left)));
    }
  }

  /** The serving side starts a timeline under load (R7). That may lose none of its operations. */
  void keepHistory() {
    settle();
    sim.require(() -> sim.watchdog().keepHistory());
    sim.reach(Situation.HISTORY_KEPT);
    sim.runFor(random.about(MEAN_PAUSE_NS / 8));
    if (random.happens(0.3)) {
      restartPrimary();
    }
  }

  /** A site that is lost just after it has kept its history returns as a rival (R7). */
  void resolveConflict() {
    sim.require(() -> isSettled() || isBlockedBy(sim.watchdog(), Reason.TimelineConflict.class));
    if (!isSettled()) {
      promoteWithoutFurtherLoss(primary().id(), sim.watchdog());
    }
  }

  void bringBack() {
    while (!returns.isEmpty()) {
      returns.remove(random.below(returns.size())).run();
      pause();
      if (random.happens(0.3)) {
        restartPrimary();
      }
    }
  }

  /** The operator of the final phase would repair what the returning processes have broken. */
  void settle() {
    sim.require(this::isSettled);
  }

  /** A real node fsyncs in the background too, and an abandoned node's return waits for that. */
  void fsyncRegularly() {
    nodes.stream().filter(SimNode::isUp).forEach(node -> node.disk().force());
    sim.faults().later(FSYNC_INTERVAL_NS, this::fsyncRegularly);
  }

  /** One node misses a part of the history, and is promoted when all others are lost. */
  private void promoteStaleNode() {
    SimNode chosen = someNode();
    takeOut(chosen);
    serve();
    if (random.happens(0.5)) {
      returnPartly(chosen);
    }
    loseAllBut(chosen);
    promote(chosen, restartOneWatchdog(random.happens(0.6)));
    serve();
  }

  /** Restarts a node, and returns at a random point of its catch-up, before its admission. */
  private void returnPartly(SimNode node) {
    node.revive();
    long endNs = sim.nowNs() + random.about(2 * MEAN_PAUSE_NS);
    while (sim.nowNs() < endNs && !(node.isUp() && node.protocol().isNear())) {
      sim.runFor(FINE_STEP_NS);
    }
  }

  /** Two promotions know nothing of each other, and a third one resolves their conflict. */
  private void promoteBothSides() {
    SimNode first = primary();
    SimNode second = nodes.get((first.id() + 1) % nodes.size());
    sim.processes().forEach(SimNode::end);
    promote(first, restartOneWatchdog(true));
    if (random.happens(0.5)) {
      first.end();
    } else {
      first.suspend();
    }
    SimWatchdog watchdog = restartOneWatchdog(true);
    promote(second, watchdog);
    first.revive();
    first.repair();
    // A late heartbeat may have shown the first timeline to the second promotion.
    sim.require(() ->
        isBlockedBy(watchdog, Reason.TimelineConflict.class) || !sim.checks().isAbandoned(first));
    if (sim.checks().isAbandoned(first)) {
      promoteWithoutFurtherLoss(second.id(), watchdog);
    }
    sim.require(() -> !sim.checks().isAbandoned(first));
    sim.processes().forEach(process -> returns.add(process::revive));
  }

  /** A host loses power while the other nodes crash, and its volume moves. Nothing may be lost. */
  private void moveVolume() {
    SimNode moved = someNode();
    moved.crash(true, 0);
    nodes.forEach(SimNode::end);
    moved.restartOn(moved.disk().copy(sim.newHost()));
    accept(restartOneWatchdog(random.happens(0.5)));
    sim.require(this::isServing);
  }

  /** The cluster resumes from old copies of its directories, and one original returns later. */
  private void acceptOldCopies() {
    List<SimDisk> copies = nodes.stream().map(node -> node.disk().copy(sim.newHost())).toList();
    int newestId = primary().id();
    long committedBeforeCopy = sim.history().committed();
    serve();
    SimNode returning = someNode();
    SimDisk original = returning.disk();
    sim.checks().abandonAll();
    for (SimNode process : sim.processes()) {
      process.end();
      if (process.isObserver()) {

        returns.add(process::revive);
      } else {
        process.restartOn(copies.get(process.id()));
        sim.checks().choose(process);
      }
    }
    sim.loseHistoryAfter(committedBeforeCopy);
    SimWatchdog watchdog = restartOneWatchdog(true);
    accept(watchdog);
    if (isRollbackDetected(watchdog)) { // by a late heartbeat of an original (I2)
      promoteWithoutFurtherLoss(newestId, watchdog);
    }
    takeOut(returning);
    pause();
    returning.restartOn(original);
    sim.checks().abandon(returning);
    returns.add(returning::revive);
  }

  /**
   * Stops a node so that the others serve. A false suspicion at that moment needs a new attempt.
   */
  private void takeOut(SimNode node) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      node.revive();
      sim.require(sim.checks()::isRedundant);
      node.end();
      if (sim.await(this::isServing, FAILOVER_NS)) {
        return;
      }
    }
    sim.require(this::isServing);
  }

  /** Stops the other processes, or only pauses them so that they return with their old roles. */
  private void loseAllBut(SimNode chosen) {
    lose(process -> process != chosen);
  }

  private void lose(Predicate<SimNode> isLost) {
    for (SimNode process : sim.processes()) {
      if (!isLost.test(process)) {
        continue;
      }
      if (random.happens(0.6)) {
        process.end();
        returns.add(process::revive);
      } else {
        process.suspend();
        returns.add(process::repair);
      }
    }
  }

  /** Stops all watchdogs, and starts one of them again. The others return with their registers. */
  private SimWatchdog restartOneWatchdog(boolean isRegisterLost) {
    SimWatchdog started = sim.someWatchdog(random);
    for (SimWatchdog watchdog : sim.watchdogs()) {
      if (watchdog.isUp()) {
        watchdog.crash(0);
      }
      watchdog.suspend();
      returns.add(watchdog::heal);
    }
    if (isRegisterLost) {
      started.restartWithEmptyRegister();
    }
    sim.runFor(RunParameters.TAKEOVER_TIMEOUT_NS);
    started.heal();
    return started;
  }

  private void promote(SimNode chosen, SimWatchdog watchdog) {
    sim.checks().abandonAll();
    chosen.revive();
    confirm(
        watchdog,
        () -> {
          PromotionPlan plan =
              watchdog.protocol().planPromotion(chosen.id(), watchdog.monotonicNs());
          sim.line(NAME, OperatorTexts.describe(plan));
          // A late heartbeat makes the plan overstate the loss. The whole journal must survive.
          sim.loseHistoryAfter(sim.history().sharedWith(chosen.disk(), chosen.disk().last()));
          sim.checks().choose(chosen);
          return plan.decision();
        });
    sim.require(() -> chosen.isUp() && chosen.protocol().isSequencing());
    sim.reach(Situation.FORCED_PROMOTION);
    pause();
  }

  private void promoteWithoutFurtherLoss(int nodeId, SimWatchdog watchdog) {
    confirm(
        watchdog,
        () -> watchdog.protocol().planPromotion(nodeId, watchdog.monotonicNs()).decision());
  }

  private void accept(SimWatchdog watchdog) {
    nodes.forEach(SimNode::revive);
    sim.require(() -> {
      blocker(watchdog)
          .flatMap(it -> it.remedy(Remedy.AcceptDirectories.class))
          .ifPresent(remedy -> accept(watchdog, remedy.nodes().get(0).nodeId()));
      return isServing() || isRollbackDetected(watchdog);
    });
  }

  private void accept(SimWatchdog watchdog, int nodeId) {
    AcceptancePlan plan = watchdog.protocol().planAcceptance(Set.of(nodeId));
    long version = plan.version();
    sim.line(NAME, OperatorTexts.describe(plan));
    sim.event(NAME, "accepts the directory of node-#", nodeId);
    OperatorDecision decision = new OperatorDecision(OperatorDecision.Kind.ACCEPT, nodeId, version);
    watchdog.protocol().confirm(decision, watchdog.monotonicNs());
    sim.line(NAME, OperatorTexts.done(decision, watchdog.protocol().view()));
  }

  /** Runs a command like an operator who repeats it until the watchdog is ready. */
  private void confirm(SimWatchdog watchdog, Supplier<OperatorDecision> plan) {
    sim.require(() -> blocker(watchdog).isPresent() && tryConfirm(watchdog, plan));
  }

  private boolean tryConfirm(SimWatchdog watchdog, Supplier<OperatorDecision> plan) {
    pause();
    try {
      OperatorDecision planned = plan.get();
      // A start script's --force names no view, and applies only if no primary is alive.
      OperatorDecision decision =
          random.happens(0.3)
              ? new OperatorDecision(planned.kind(), planned.nodeId(), OperatorDecision.UNNAMED)
              : planned;
      sim.event(NAME, "promotes node-#", decision.nodeId());
      WatchdogProtocol protocol = watchdog.protocol();
      sim.require(() ->
          decision.equals(planned)
              ? protocol.confirm(decision, watchdog.monotonicNs())
              : protocol.carryOut(decision, watchdog.monotonicNs()));
      sim.line(NAME, OperatorTexts.done(decision, watchdog.protocol().view()));
      return true;
    } catch (SpentDecisionException | IllegalStateException e) {
      sim.line(NAME, "the watchdog rejects the command: " + e.getMessage());
      return false;
    }
  }

  /** Serves for a while, with takeovers and restarts that raise the ballots and the epochs. */
  private void serve() {
    for (int events = random.below(6); events > 0; events--) {
      sim.require(this::isServing);
      if (random.happens(0.7)) {
        long version = sim.watchdog().view().version();
        sim.watchdog().restartWithEmptyRegister();
        sim.require(() -> sim.watchdog().view().version() > version);
      } else {
        restartPrimary();
      }
    }
    pause();
    sim.require(this::isServing);
  }

  private void restartPrimary() {
    if (primary().isUp()) {
      primary().crash(false, random.about(MEAN_PAUSE_NS));
    }
  }

  /** Returns whether all members serve in the newest view, and need no other node to restart. */
  private boolean isServing() {
    View view = sim.watchdog().view();
    return view.members().stream()
        .map(sim::processOf)
        .allMatch(node ->
            node.isUp()
                && view.names(node.id(), node.incarnation())
                && node.protocol().view().equals(view)
                && node.protocol().isAligned()
                && node.disk().kept().isForced()
                && node.disk().kept().view().former().isEmpty());
  }

  private boolean isSettled() {
    return sim.checks().isRedundant()
        && isServing()
        && sim.processes().stream().noneMatch(sim.checks()::isAbandoned);
  }

  private static boolean isRollbackDetected(SimWatchdog watchdog) {
    return isBlockedBy(watchdog, Reason.JournalTooShort.class)
        || isBlockedBy(watchdog, Reason.DirectoryRolledBack.class)
        || isBlockedBy(watchdog, Reason.RegisterBehind.class);
  }

  private static boolean isBlockedBy(SimWatchdog watchdog, Class<? extends Reason> reason) {
    return blocker(watchdog).map(Blocker::reason).filter(reason::isInstance).isPresent();
  }

  private static Optional<Blocker> blocker(SimWatchdog watchdog) {
    return watchdog.isUp() ? watchdog.protocol().blocker() : Optional.empty();
  }

  private SimNode primary() {
    return nodes.get(sim.watchdog().view().primaryId());
  }

  private SimNode someNode() {
    return nodes.get(random.below(nodes.size()));
  }

  private void pause() {
    sim.runFor(random.about(MEAN_PAUSE_NS));
  }
}
