package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.storage.RepairNeededException;
import io.hotpair.engine.kernel.node.DivergentHistoryException;
import io.hotpair.engine.kernel.node.membership.ReplacedProcessException;
import io.hotpair.engine.kernel.node.pipeline.ReplayMismatchException;
import io.hotpair.engine.kernel.outputs.HeldOutputs;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.SimulatedCrash;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.journal.JournalException;

/**
 * Ends a node's process after an error, as production would. Fails the run if no injected fault
 * explains the error.
 */
final class NodeExits {
  private static final String NEEDS_NEWER_BUILD = "run the newer build";

  private final SimRun sim;
  private final SimNode node;
  private final SimRandom random;
  private boolean isRefusingToStart;

  /** Stops a standby whose digest differs from the primary's. */
  static final class Diverged extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Diverged(long sequence) {
      super("the digests differ at " + sequence);
    }
  }

  NodeExits(SimRun sim, SimNode node, SimRandom random) {
    this.sim = sim;
    this.node = node;
    this.random = random;
  }

  /** Production stops for any exception, and takes no last snapshot, if the state is in doubt. */
  void requireDoubt(boolean isExpected) {
    if (node.pipeline().replicated().isInDoubt() != isExpected) {
      throw new Violation("failures-are-noticed", node.name() + " is in doubt: " + !isExpected);
    }
  }

  /** Handles an error in a duty cycle. */
  void onError(RuntimeException error, StorageTasks storage) {
    throwIfViolated(error);
    long soonNs = random.about(sim.parameters().stepNs());
    long laterNs = random.about(sim.parameters().meanDownNs());
    sim.checks().afterStep(node);
    if (error instanceof SimulatedCrash crash) {
      node.crash(crash.isPowerLoss(), laterNs);
      return;
    }
    sim.event(node.name(), "stops with " + error.getClass().getSimpleName());
    if (error instanceof RepairNeededException && node.protocol().isMember()) {
      throw new Violation("members-leave-first", node.name() + " stops for a repair as a member");
    }
    long failedAt = node.pipeline().replicated().failedAt();
    if (error instanceof SimService.Poisoned) {
      requireDoubt(true);
      node.crash(false, laterNs);
      storage.skip(failedAt);
    } else if (error instanceof ReplacedProcessException
        || error instanceof DivergentHistoryException
        || error instanceof HeldOutputs.OverflowException
        || error instanceof RepairNeededException) {
      node.crash(false, soonNs);
      storage.onFailure(error);
    } else if (error instanceof ReplayMismatchException) {
      node.crash(false, laterNs);
      storage.onFailure(error);
      node.services().replays().onMismatch();
    } else if (error instanceof Diverged) {
      node.crash(false, laterNs); // NodeTrace has checked the cause
    } else if (storage.explains(error)) {
      if (error instanceof JournalException && failedAt == 0) {
        node.points().disarm();
        node.adapters().registration().reportFailedWrite(node.streams().control());
      }
      node.crash(false, laterNs);
      storage.onFailure(error);
    } else if (isTooOld(error)) {
      node.upgrade();
    } else {
      throw new Violation("no-node-fails", node.name() + " failed: " + error, error);
    }
  }

  void onFailedLaunch(RuntimeException error, StorageTasks storage) {
    throwIfViolated(error);
    sim.event(node.name(), "cannot start");
    String message = String.valueOf(error.getMessage());
    sim.line(node.name(), "  " + message);
    if (node.services().isFirstBuild() && message.contains(NEEDS_NEWER_BUILD)) {
      node.upgrade();
    } else if (!node.points().hasCrashed() && !storage.explains(error)) {
      throw new Violation("snapshots-are-history", node.name() + " cannot start: " + error, error);
    } else if (message.startsWith(NoticeCode.STORAGE_CORRUPT.name())) {
      isRefusingToStart = true;
      Corruption.restoreIfOnlyCopy(sim, node);
    }
  }

  private void throwIfViolated(RuntimeException error) {
    sim.throwIfFailed();
    if (error instanceof Violation) {
      throw error;
    }
  }

  void onLaunched() {
    isRefusingToStart = false;
  }

  /** Returns whether a launch has ended with STORAGE_CORRUPT, and none has succeeded since. */
  boolean isRefusingToStart() {
    return isRefusingToStart;
  }

  /**
   * Returns whether the exception means that this node's build is legitimately too old for the
   * cluster's service version. This can happen in two cases. A new cluster may start with a newer
   * service version than this node supports. Also, an upgrade does not wait for an observer or for
   * a second process with a node's id.
   */
  private boolean isTooOld(RuntimeException e) {
    boolean isAwaited = !node.isObserver() && node.endpoint() == node.id();
    boolean isOfNewPair = node.pipeline().replicated().rules().service() < SimService.FIRST_BUILD;
    return node.services().isFirstBuild()
        && (isOfNewPair || !isAwaited)
        && !sim.watchdog().view().names(node.id(), node.incarnation())
        && String.valueOf(e.getMessage()).contains(NEEDS_NEWER_BUILD);
  }
}
