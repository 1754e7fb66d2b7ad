package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.watchdog.OperatorDecision;
import io.hotpair.engine.internal.protocol.watchdog.SpentDecisionException;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Operators' mistakes (I1, I2, I5): a node id is used twice, a volume is not mounted, a directory
 * is restored from an old copy, or a forced promotion is left in a start script.
 */
final class MixUps {
  private static final String NAME = "operator";

  private final World world;
  private final Chance chance;
  private final List<SimDisk> copies = new ArrayList<>();
  private final Set<SimNode> unmounted = new HashSet<>();
  private boolean isDestroyed;

  MixUps(World world, Chance chance) {
    this.world = world;
    this.chance = chance;
    for (int id = 0; id < world.swarm().nodes(); id++) {
      copies.add(null);
    }
  }

  /** One more process gets a node's id, with a clone of its directory or an empty one. */
  SimNode startSecond(SimNode node) {
    if (!world.hasRoomForAnother()) {
      return null;
    }
    SimHost host = chance.happens(0.5) ? node.disk().host() : world.newHost();
    boolean isClone = chance.happens(0.5);
    SimDisk disk = isClone ? node.disk().copy(host) : world.newDisk(host);
    say(node, isClone ? "starts a clone of node-# on host #" : "starts another node-# on host #");
    return world.startAnother(node.id(), disk);
  }

  /** A second process is stopped, unless it has become the one that serves. */
  void endSecond(SimNode second) {
    if (!second.isEnded() && !isMember(second)) {
      say(second, "stops the other node-# on host #");
      second.end();
    }
  }

  /** The process starts without its volume, if it has it; what is in there is safe. */
  boolean unmount(SimNode node) {
    if (node.isEnded() || !unmounted.add(node)) {
      return false;
    }
    say(node, "starts node-# on host # without its volume");
    node.restartOn(world.newDisk(node.disk().host()));
    return true;
  }

  /** The volume is there again, unless the node has served without it. */
  void mount(SimNode node, SimDisk volume) {
    unmounted.remove(node);
    if (!isMember(node) && !node.isEnded() && node.disk() != volume) {
      say(node, "starts node-# on host # with its volume");
      node.restartOn(volume);
    }
  }

  /**
   * A directory is emptied, or an earlier copy is put back into it: only where another member has
   * all that was answered.
   */
  void destroy(SimNode node) {
    SimDisk disk = node.disk();
    SimDisk copy = copies.get(node.id());
    if (copy == null || chance.happens(0.3)) {
      copies.set(node.id(), disk.copy(disk.host()));
    } else if (!node.isEnded() && world.checks().hasIntactOther(node) && isMissed(node, copy)) {
      restore(node, chance.happens(0.3) ? null : copy);
    }
  }

  /** Replaces the content of a node's directory with a copy, or with nothing if that is null. */
  void restore(SimNode node, SimDisk copy) {
    isDestroyed = true;
    world.watchdogs().forEach(SimWatchdog::dropCopy);
    node.restartOn(node.disk());
    node.past().onDestroyed();
    if (copy == null) {
      say(node, "empties the directory of node-# on host #");
      node.disk().empty();
    } else {
      say(node, "restores an old copy of the directory of node-# on host #");
      node.disk().putBack(copy);
    }
  }

  /**
   * Whether the register has noted more on the node's disk than the copy has: what a node did since
   * the last note is known to nobody.
   */
  private boolean isMissed(SimNode node, SimDisk copy) {
    return world.watchdogs().stream().allMatch(watchdog -> watchdog.hasNotedMore(node, copy));
  }

  /** {@code --force} was left in the watchdog's start script. */
  void forceAgain(int nodeId) {
    SimWatchdog watchdog = world.watchdog();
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
          world.sabotage().breaks(Break.CARRY_A_DECISION_OUT_AGAIN)
              ? protocol.force(nodeId, watchdog.monotonicNs())
              : protocol.carryOut(toForce(nodeId), watchdog.monotonicNs());
      if (isForced) {
        throw new Violation("decisions-count-once", "node " + nodeId + " was forced in " + view);
      }
    } catch (SpentDecisionException | IllegalStateException e) {
      // it does nothing, as it should
    } catch (IllegalArgumentException e) {
      // Only a watchdog that does not speak the pair's wire refuses so.
      if (!watchdog.hasWrongBuild()) {
        throw e;
      }
    }
  }

  /** Leaves each node with one process: the one that is a member, or else the first. */
  void heal() {
    for (int id = 0; id < world.swarm().nodes(); id++) {
      int nodeId = id;
      List<SimNode> processes =
          world.processes().stream().filter(each -> each.id() == nodeId).toList();
      SimNode kept = processes.stream().filter(this::isMember).findFirst().orElse(world.node(id));
      kept.revive();
      processes.stream().filter(each -> each != kept).forEach(SimNode::end);
    }
  }

  /** Whether the current view names this process with its present directory. */
  private boolean isMember(SimNode process) {
    long incarnation = world.watchdog().view().incarnationOf(process.id());
    return process.past().diskOf(incarnation) == process.disk();
  }

  private static OperatorDecision toForce(int nodeId) {
    return new OperatorDecision(OperatorDecision.Kind.FORCE, nodeId, OperatorDecision.UNNAMED);
  }

  /** Whether the watchdog may rightly refuse to go on without an operator. */
  boolean isDestroyed() {
    return isDestroyed;
  }

  private void say(SimNode node, String what) {
    world.event(NAME, what, node.id(), node.disk().host().number());
  }
}
