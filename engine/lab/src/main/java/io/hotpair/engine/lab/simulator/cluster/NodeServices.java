package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.state.StateRestorer;
import io.hotpair.engine.lab.simulator.base.SimClock;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.service.CombinedService;
import io.hotpair.engine.lab.simulator.service.GuestResult;
import io.hotpair.engine.lab.simulator.service.Publishing;
import io.hotpair.engine.lab.simulator.service.ServiceFaults;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;

/** Creates the instances of a node's service from its installed build, and injects their faults. */
final class NodeServices {
  private final SimRun sim;
  private final SimNode node;
  private final ReplayChecks replays;
  private long lastOperation;
  private int build = SimService.FIRST_BUILD;
  private SimService live;
  private boolean isFailing;
  private boolean hasFlippedBit;

  NodeServices(SimRun sim, SimNode node) {
    this.sim = sim;
    this.node = node;
    replays = new ReplayChecks(sim, node);
  }

  /** Creates the instance that a process serves with. */
  ReplicatedService newLiveService() {
    live = replays.applyTo(newOwnService(this::onAppliedLive));
    live.onPublished(() -> check(this::requireOutputsHidden));
    live.onUsedRestore(
        isEmbedded() ? () -> sim.reach(Situation.USED_INSTANCE_RESTORED) : this::failUsedRestore);
    return withUserService(live);
  }

  /** Half of the nodes run as in an application, and the others as in {@code hotpair node}. */
  private boolean isEmbedded() {
    return (sim.seed() + node.id()) % 2 == 0;
  }

  StateRestorer restorer(StateRestorer inPlace) {
    return isEmbedded() ? inPlace : StateRestorer.intoNew(this::newSuccessor);
  }

  private ReplicatedService newSuccessor() {
    sim.reach(Situation.INSTANCE_REPLACED);
    return newLiveService();
  }

  private void failUsedRestore() {
    sim.fail(
        new Violation(
            "snapshots-enter-new-instances", node.name() + " restores into a used instance"));
  }

  /** Other threads may read the log while a callback runs, and the callback may still throw. */
  private void requireOutputsHidden() {
    Node running = node.pipeline();
    long position = running.replicated().outputStreams().position();
    if (Math.max(running.outputs().readable(), running.outputs().published()) >= position) {
      throw new Violation(
          "outputs-follow-their-callback",
          node.name() + " offers output " + position + ", whose callback has not returned");
    }
  }

  /** Creates an instance for snapshots, or for an operator's command. */
  ReplicatedService newBackgroundService() {
    SimService own = replays.applyTo(newOwnService(this::onApplied));
    own.onUsedRestore(this::failUsedRestore);
    return withUserService(own);
  }

  private SimService newOwnService(SimService.Observer observer) {
    return new SimService(
        build,
        observer,
        sim.parameters().storage().padding(),
        sim.parameters().deployment().timersPerOperation(),
        sim.parameters().has(Fault.REJECTED_OPERATION),
        publishing());
  }

  private Publishing publishing() {
    return sim.outgoingLink()
        .map(SimLink::publishing)
        .orElse(new Publishing(sim.parameters().deployment().hasOutputs(), false, false, false));
  }

  private void onAppliedLive(Operation operation, long hash) {
    node.points().spend(node.threads().operationNs());
    if (SimService.hasOrdinaryAnswer(operation)) {
      lastOperation = operation.sequence();
    }
    onApplied(operation, hash);
  }

  private void onApplied(Operation operation, long hash) {
    if (isFailing) {
      node.points().arm(1, false);
      node.points().pass();
    }
    if (SimService.isLongAnswer(operation.buffer(), operation.offset())
        && sim.injector().injects(InjectedBug.STOP_AT_A_LONG_ANSWER)) {
      throw new IllegalStateException("the answer is too long");
    }
    long trueNs = SimClock.trueNs(node.localNs());
    check(() -> sim.history().onApplied(node.name(), operation, hash, trueNs));
  }

  private ReplicatedService withUserService(SimService own) {
    return sim.userService().isPresent()
        ? new CombinedService(own, sim.userService(), new GuestChecks())
        : own;
  }

  private final class GuestChecks implements CombinedService.Observer {
    @Override
    public String node() {
      return node.name();
    }

    @Override
    public void onApplied(long sequence, GuestResult result) {
      check(() ->
          ServiceFaults.requireSame(
              sim.history().firstResult(sequence, result), result, sim.userService()));
    }

    @Override
    public void onSnapshotFailed(Violation violation) {
      check(() -> {
        throw violation;
      });
    }
  }

  /** Runs a check inside the service, where a background snapshot would swallow a violation. */
  private void check(Runnable check) {
    try {
      if (!sim.checks().isAbandoned(node)) {
        check.run();
      }
    } catch (Violation e) {
      sim.fail(e);
      throw e;
    }
  }

  ReplayChecks replays() {
    return replays;
  }

  /** Returns the last operation with an ordinary answer that the running process has applied. */
  long lastOperation() {
    return lastOperation;
  }

  /** Returns a word that identifies the installed build. */
  String buildName() {
    return build + (replays.isOtherBuild() ? "-changed" : "");
  }

  boolean isFirstBuild() {
    return build == SimService.FIRST_BUILD;
  }

  /** Installs the newer build. Returns false if the node already has it. */
  boolean upgrade() {
    boolean isNew = isFirstBuild();
    build = SimService.FIRST_BUILD + 1;
    return isNew;
  }

  /** Sets whether the service throws at the next operation. */
  void fail(boolean value) {
    isFailing = value;
  }

  void flipBit() {
    live.flipBit();
    hasFlippedBit = true;
  }

  boolean hasFlippedBit() {
    return hasFlippedBit;
  }

  void onDeath() {
    lastOperation = 0;
    isFailing = false;
    hasFlippedBit = false;
  }
}
