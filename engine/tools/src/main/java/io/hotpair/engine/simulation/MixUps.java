package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.watchdog.OperatorDecision;
import io.hotpair.engine.internal.protocol.watchdog.SpentDecisionException;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What happens in operation (I1, I2, I5, I8): a node id is typed twice, a volume is not mounted, a
 * directory is put back from a copy, a register is copied, a command stays in a start script. And
 * the operator, who puts right in the end what the watchdog names, and is never needed but where a
 * directory was destroyed, or the nodes follow another watchdog and keep no view.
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
    if (!second.isEnded() && !isNeeded(second)) {
      say(second, "ends the other node-# on host #");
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
    boolean isServing = false;
    for (Member member : needed()) {
      isServing |=
          world.processOf(member) == node
              && node.past().diskOf(member.incarnation()) == node.disk();
    }
    if (!isServing && !node.isEnded() && node.disk() != volume) {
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
      isDestroyed = true;
      world.watchdogs().forEach(SimWatchdog::dropCopy);
      node.restartOn(disk);
      node.past().onDestroyed();
      if (chance.happens(0.3)) {
        say(node, "empties the directory of node-# on host #");
        disk.empty();
      } else {
        say(node, "puts back a copy of the directory of node-# on host #");
        disk.putBack(copy);
      }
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
    if (!isServed || watchdog.isWaiting()) {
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

  /**
   * Everything is put right: each process that is needed has the directory with which it served,
   * and no node has two processes.
   */
  void heal() {
    for (int id = 0; id < world.swarm().nodes(); id++) {
      SimNode kept = kept(id);
      kept.revive();
      for (SimNode process : world.processes()) {
        if (process.id() == id && process != kept) {
          process.end();
        }
      }
    }
    Set<SimNode> mounted = new HashSet<>();
    for (Member member : needed()) {
      SimNode process = world.processOf(member);
      SimDisk served = process.past().diskOf(member.incarnation());
      // A process may be needed with two directories: the first is the one that is waited for.
      if (mounted.add(process) && served != process.disk()) {
        say(process, "mounts the volume of node-# on host #");
        process.restartOn(served);
      }
    }
  }

  private static OperatorDecision toForce(int nodeId) {
    return new OperatorDecision(OperatorDecision.Kind.FORCE, nodeId, OperatorDecision.UNNAMED);
  }

  private SimNode kept(int id) {
    for (Member member : needed()) {
      if (member.nodeId() == id) {
        return world.processOf(member);
      }
    }
    return world.node(id);
  }

  private boolean isNeeded(SimNode process) {
    for (Member member : needed()) {
      if (world.processOf(member) == process) {
        return true;
      }
    }
    return false;
  }

  /** Whether its directory was not destroyed, or it has all that it had as a member since. */
  private boolean isIntact(SimNode process) {
    boolean isIntact = !process.past().isDestroyed();
    for (Member member : needed()) {
      isIntact |=
          world.processOf(member) == process
              && !process.past().hasLostRecordsSince(member.incarnation());
    }
    return isIntact;
  }

  /**
   * Members of the view, then former ones and whoever may be one without anybody knowing: of two
   * processes of a node a takeover waits for the newcomer, a cold start for the former member.
   */
  private List<Member> needed() {
    SimWatchdog watchdog = world.watchdog();
    List<Member> former = watchdog.register().former();
    boolean isTakingOver = watchdog.isUp() && watchdog.protocol().isStandingBy();
    List<Member> needed = new ArrayList<>(watchdog.view().members());
    needed.addAll(isTakingOver ? newcomers() : former);
    needed.addAll(isTakingOver ? former : newcomers());
    return needed;
  }

  private List<Member> newcomers() {
    List<Member> newcomers = new ArrayList<>();
    // A view that no node was told is lost with its watchdog: the next one goes by what they keep.
    long newest = 0;
    for (SimNode process : world.processes()) {
      if (!process.isEnded()) {
        newest = Math.max(newest, process.disk().kept().view().view().version());
      }
    }
    for (SimNode process : world.processes()) {
      SimKept kept = process.disk().kept();
      boolean isOfNow = kept.view().view().version() >= newest;
      if (isOfNow && kept.newcomer() != null && world.processOf(kept.newcomer()) != null) {
        newcomers.add(kept.newcomer());
      }
    }
    return newcomers;
  }

  /**
   * Looks whether the watchdog waits: for a process that was stopped just before it was let into
   * the view, or for a word.
   */
  void decide() {
    SimWatchdog watchdog = world.watchdog();
    if (watchdog.isWaiting()) {
      heal();
    }
    if (!(isDestroyed || watchdog.isPassedOver()) || !watchdog.isUp()) {
      return;
    }
    SimNode best = null;
    for (SimNode process : world.processes()) {
      boolean isHeard =
          process.incarnation() != 0 || watchdog.isWaiting() || watchdog.isPassedOver();
      boolean isThere = process.isUp() && isHeard && !process.isObserver();
      if (isThere && isIntact(process) && (best == null || isAhead(process, best))) {
        best = process;
      }
    }
    if (best != null) {
      try {
        WatchdogProtocol protocol = watchdog.protocol();
        boolean isStuck = protocol.isStandingBy() && watchdog.isWaiting();
        long version = isStuck ? protocol.view().version() : OperatorDecision.UNNAMED;
        OperatorDecision force =
            new OperatorDecision(OperatorDecision.Kind.FORCE, best.id(), version);
        if (protocol.carryOut(force, watchdog.monotonicNs())) {
          say(best, "forces node-# on host #");
        }
      } catch (SpentDecisionException | IllegalStateException e) {
        // nothing waits for it, or not yet
      }
    }
  }

  /** By epoch first: a primary that was cut off has a long end that was never committed. */
  private static boolean isAhead(SimNode one, SimNode other) {
    long epoch = one.journal().epochs().lastEpoch();
    long otherEpoch = other.journal().epochs().lastEpoch();
    return epoch == otherEpoch ? one.disk().last() > other.disk().last() : epoch > otherEpoch;
  }

  /** Whether the watchdog may rightly refuse to go on without an operator. */
  boolean isDestroyed() {
    return isDestroyed;
  }

  private void say(SimNode node, String what) {
    world.event(NAME, what, node.id(), node.disk().host().number());
  }
}
