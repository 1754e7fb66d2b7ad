package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.cluster.ChangedService;
import io.hotpair.engine.lab.simulator.cluster.ClientProcess;
import io.hotpair.engine.lab.simulator.cluster.FullNameTable;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.Arrays;
import java.util.List;

/**
 * Ends some runs with an incident whose outcome is certain only in a cluster without other faults.
 */
public final class LateIncidents {
  /** Enough operations to reach the next digest. */
  private static final int OPERATIONS = 20;

  private static final long PAUSE_NS = 150_000_000;

  private final SimRun sim;
  private final SimRandom random;
  private final View view;

  public LateIncidents(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
    view = sim.watchdog().view();
  }

  public void run() {
    switch (random.below(30)) {
      case 0, 1, 2 -> new Reconfiguration(sim, random).run();
      case 3, 4 -> flipBit();
      case 5 -> cutClientFromPrimary();
      case 6 -> limitClients();
      case 7, 8 -> loseLastMember();
      case 9, 10 -> StandingBacklog.run(sim, random);
      case 11, 12, 13 -> CrampedJoin.run(sim, random);
      case 14, 15, 16, 17, 18 -> FullNameTable.run(sim, random);
      case 26 -> changeAddresses();
      case 27, 28, 29 -> ChangedService.run(sim, random);
      default -> {
        if (sim.parameters().deployment().isVolumeSingle()) {
          moveVolume();
        } else if (random.happens(0.3)) {
          sim.processes().stream()
              .filter(SimNode::isObserver)
              .findFirst()
              .ifPresent(this::duplicate);
        }
      }
    }
  }

  /** The clients keep their sessions, also with nodes that know only the old addresses (N6). */
  private void changeAddresses() {
    Arrays.stream(sim.clients()).forEach(ClientProcess::changeAddress);
    offerMore();
    sim.processes().forEach(process -> process.restartOn(process.disk()));
    offerMore();
  }

  private void offerMore() {
    Arrays.stream(sim.clients()).forEach(client -> client.offerMore(OPERATIONS));
    sim.requireRecovery();
  }

  /** The nodes restart with room for one client. Others must be told so, and return later. */
  private void limitClients() {
    sim.processes().forEach(process -> process.restartWithMaxClients(1));
    sim.require(() -> {
      sim.clients()[0].crash(0); // its session remains
      return sim.await(() -> sim.counts().containsKey(ClientProcess.AT_LIMIT), PAUSE_NS);
    });
    sim.runFor(PAUSE_NS);
    sim.processes().forEach(process -> process.restartWithMaxClients(RunParameters.MAX_CLIENTS));
    sim.requireRecovery();
  }

  /**
   * The only member restarts with an empty directory or an old copy. The watchdog must block until
   * the directory is restored, because no other node has the last operations (I2).
   */
  private void loseLastMember() {
    SimNode last = primary();
    SimDisk disk = last.disk();
    SimDisk old = disk.copy(disk.host());
    List<SimNode> others =
        view.members().stream().map(sim::processOf).filter(node -> node != last).toList();
    others.forEach(SimNode::end);
    random.oneOf(sim.clients()).offerMore(OPERATIONS);
    if (sim.await(() -> isAloneBeyond(last, old), 2 * PAUSE_NS)) {
      last.end();
      SimDisk backup = disk.copy(disk.host());
      // The lock file stays, or the restored directory would be another one and need an operator.
      sim.faults().mistakes().restore(last, random.happens(0.3) ? sim.newDisk(disk.host()) : old);
      last.revive();
      sim.require(() -> sim.watchdog().protocol().blocker().isPresent());
      sim.runFor(PAUSE_NS);
      sim.faults().mistakes().restore(last, backup);
    }
    others.forEach(SimNode::revive);
    sim.requireRecovery();
  }

  /** The watchdog detects an old copy only once it has recorded a later fsynced position. */
  private boolean isAloneBeyond(SimNode node, SimDisk copy) {
    node.disk().force();
    return node.isUp()
        && node.protocol().view().members().size() == 1
        && sim.watchdog().hasNotedMore(node, copy);
  }

  /** A second process with the observer's id must be refused while the first one runs. */
  private void duplicate(SimNode observer) {
    if (sim.hasRoomForAnother()) {
      SimNode second = sim.startAnother(observer.id(), sim.newDisk(sim.newHost()));
      sim.require(() -> second.isUp() && second.adapters().registration().isRefused());
      second.end();
    }
  }

  private SimNode primary() {
    return sim.processOf(new Member(view.primaryId(), view.incarnationOf(view.primaryId())));
  }

  /** One member's state diverges. A standby must stop, whether it or the primary is wrong. */
  private void flipBit() {
    SimNode node = sim.processOf(random.oneOf(view.members()));
    node.flipBit();
    random.oneOf(sim.clients()).offerMore(OPERATIONS);
    sim.require(() -> sim.counts().containsKey(SimNode.DIVERGENCES) || !node.hasFlippedBit());
    node.restartOn(node.disk());
    sim.requireRecovery();
  }

  /**
   * The primary must report a client that reaches it only through a standby, and the repair (L4).
   */
  private void cutClientFromPrimary() {
    SimNode primary = primary();
    ClientProcess client = random.oneOf(sim.clients());
    sim.network().cut(client.endpoint(), primary.endpoint(), true);
    client.offerMore(OPERATIONS);
    sim.require(() -> primary.reportsBrokenPaths() || !sim.watchdog().view().equals(view));
    sim.network().reconnect(client.endpoint(), primary.endpoint());
    sim.require(() -> !primary.reportsBrokenPaths());
    sim.requireRecovery();
  }

  /** All nodes stop, and the platform moves one volume. The cluster must need no operator (I1). */
  private void moveVolume() {
    SimNode moved = sim.processOf(random.oneOf(view.members()));
    sim.event(moved.name(), "moves with its volume");
    sim.processes().forEach(process -> process.restartOn(process.disk()));
    moved.restartOn(moved.disk().copy(sim.newHost()));
    sim.require(() -> sim.checks().isRedundant() || isAskedToAccept(moved));
    if (isAskedToAccept(moved)) {
      throw new Violation("register-is-newest", "a moved single volume needs an operator");
    }
    sim.requireRecovery();
  }

  private boolean isAskedToAccept(SimNode node) {
    return sim.watchdog()
        .protocol()
        .blocker()
        .flatMap(it -> it.movedDirectory(node.id()))
        .isPresent();
  }
}
