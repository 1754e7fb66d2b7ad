package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.lab.simulator.storage.SimHost;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Operators' mistakes (I1, I2, I5): a node id is used twice, a volume is not mounted, a directory
 * is restored from an old copy, or a forced promotion is left in a start script.
 */
public final class OperatorMistakes {
  private static final String NAME = "operator";

  private final SimRun sim;
  private final SimRandom random;
  private final List<SimDisk> copies = new ArrayList<>();
  private final Set<SimNode> unmounted = new HashSet<>();
  private boolean isDestroyed;

  OperatorMistakes(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
    for (int id = 0; id < sim.parameters().nodes(); id++) {
      copies.add(null);
    }
  }

  /**
   * Starts a second process with the node's id. The process runs in a clone of the node's directory
   * or in an empty directory. Returns null if the run has no room for another process.
   */
  SimNode startSecond(SimNode node) {
    if (!sim.hasRoomForAnother()) {
      return null;
    }
    SimHost host = random.happens(0.5) ? node.disk().host() : sim.newHost();
    boolean isClone = random.happens(0.5);
    SimDisk disk = isClone ? node.disk().copy(host) : sim.newDisk(host);
    say(node, isClone ? "starts a clone of node-# on host #" : "starts another node-# on host #");
    return sim.startAnother(node.id(), disk);
  }

  /** Stops a second process, unless that process has become a member. */
  void endSecond(SimNode second) {
    if (!second.isEnded() && !isMember(second)) {
      say(second, "stops the other node-# on host #");
      second.end();
    }
  }

  /**
   * Restarts the process in an empty directory, as if its volume were not mounted. The data on the
   * volume stays intact. Returns false if the process was stopped permanently or its volume is
   * already unmounted.
   */
  boolean unmount(SimNode node) {
    if (node.isEnded() || !unmounted.add(node)) {
      return false;
    }
    say(node, "starts node-# on host # without its volume");
    node.restartOn(sim.newDisk(node.disk().host()));
    return true;
  }

  /**
   * Undoes {@link #unmount} by restarting the process on its original volume. If the process has
   * joined the view from its empty directory in the meantime, it keeps that directory.
   */
  void mount(SimNode node, SimDisk volume) {
    unmounted.remove(node);
    if (!isMember(node) && !node.isEnded() && node.disk() != volume) {
      say(node, "starts node-# on host # with its volume");
      node.restartOn(volume);
    }
  }

  /**
   * Does one of three things at random: makes a copy of the node's directory, empties the
   * directory, or restores it from an earlier copy. Data is destroyed only if another member has
   * every acknowledged operation.
   */
  void destroy(SimNode node) {
    SimDisk disk = node.disk();
    SimDisk copy = copies.get(node.id());
    if (copy == null || random.happens(0.3)) {
      copies.set(node.id(), disk.copy(disk.host()));
    } else if (!node.isEnded() && sim.checks().hasIntactOther(node) && isMissed(node, copy)) {
      restore(node, random.happens(0.3) ? null : copy);
    }
  }

  /**
   * Replaces the content of a node's directory with a copy. If {@code copy} is null, empties the
   * directory.
   */
  public void restore(SimNode node, SimDisk copy) {
    isDestroyed = true;
    sim.watchdogs().forEach(SimWatchdog::dropCopy);
    node.restartOn(node.disk());
    node.past().onDestroyed();
    if (copy == null) {
      say(node, "empties the directory of node-# on host #");
      node.disk().empty();
    } else {
      say(node, "restores an old copy of the directory of node-# on host #");
      node.disk().restoreFrom(copy);
    }
  }

  /**
   * Returns whether the watchdogs would detect that a copy of the node's directory is out of date.
   * They can detect this only if every register has recorded an fsynced position beyond the end of
   * the copy.
   */
  private boolean isMissed(SimNode node, SimDisk copy) {
    return sim.watchdogs().stream().allMatch(watchdog -> watchdog.hasNotedMore(node, copy));
  }

  /**
   * Repeats a forced promotion, as if {@code --force} had been left in the watchdog's start script.
   */
  void forceAgain(int nodeId) {
    SimWatchdog watchdog = sim.watchdog();
    View view = watchdog.view();
    if (!watchdog.isUp() || view.version() == 0 || watchdog.hasMoved()) {
      return;
    }
    WatchdogProtocol protocol = watchdog.protocol();
    int primaryId = view.primaryId();
    boolean isServed =
        protocol.report(primaryId).incarnation() == view.incarnationOf(primaryId)
            && !protocol.isSuspected(primaryId);
    if (!isServed || protocol.blocker().isPresent()) {
      return;
    }
    try {
      boolean isForced =
          sim.injector().injects(InjectedBug.CARRY_A_DECISION_OUT_AGAIN)
              ? protocol.force(nodeId, watchdog.monotonicNs())
              : protocol.carryOut(toForce(nodeId), watchdog.monotonicNs());
      if (isForced) {
        throw new Violation("decisions-count-once", "node " + nodeId + " was forced in " + view);
      }
    } catch (SpentDecisionException | IllegalStateException e) {
      // Expected: the watchdog rejects the command.
    } catch (IllegalArgumentException e) {
      // This is expected only from a watchdog that does not support the cluster's wire version.
      if (!watchdog.hasWrongBuild()) {
        throw e;
      }
    }
  }

  /**
   * Stops duplicate processes, so that each node has one process. Keeps the process that is a
   * member of the view, or the node's first process if none is a member.
   */
  void heal() {
    for (int id = 0; id < sim.parameters().nodes(); id++) {
      int nodeId = id;
      List<SimNode> processes =
          sim.processes().stream().filter(each -> each.id() == nodeId).toList();
      SimNode kept = processes.stream().filter(this::isMember).findFirst().orElse(sim.node(id));
      kept.revive();
      processes.stream().filter(each -> each != kept).forEach(SimNode::end);
    }
  }

  /**
   * Returns whether this process is a member of the current view, and still runs in the directory
   * with which it became a member.
   */
  private boolean isMember(SimNode process) {
    long incarnation = sim.watchdog().view().incarnationOf(process.id());
    return process.past().diskOf(incarnation) == process.disk();
  }

  private static OperatorDecision toForce(int nodeId) {
    return new OperatorDecision(OperatorDecision.Kind.FORCE, nodeId, OperatorDecision.UNNAMED);
  }

  /**
   * Returns whether a directory was destroyed, in which case the watchdog may wait for an operator.
   */
  boolean isDestroyed() {
    return isDestroyed;
  }

  private void say(SimNode node, String what) {
    sim.event(NAME, what, node.id(), node.disk().host().number());
  }
}
