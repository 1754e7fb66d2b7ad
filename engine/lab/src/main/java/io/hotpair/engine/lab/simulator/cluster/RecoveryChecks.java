package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.lab.simulator.base.SimClock;
import io.hotpair.engine.lab.simulator.base.Violation;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Waits until a cluster without faults has recovered, and makes the checks that hold only then. */
public final class RecoveryChecks {
  private static final long LIVENESS_NS = 5_000_000_000L;

  /** This many exceeded holds in one wait show that the load keeps a replica out. */
  private static final int REPEATED = 10;

  private final SimRun sim;
  private final String prefix;
  private long exceededHolds;

  /** The prefix names the cluster in a violation. */
  RecoveryChecks(SimRun sim, String prefix) {
    this.sim = sim;
    this.prefix = prefix;
  }

  /** Call this after all faults are repaired, so that correct clocks can outvote a wrong one. */
  void requireHealed() {
    requireRecovery();
    for (SimNode node : running()) {
      long errorNs = node.clocks().nanoTime() - SimClock.trueNs(node.localNs());
      sim.history().onTime(node.name(), errorNs);
    }
  }

  void requireRecovery() {
    BooleanSupplier isRecovered = () -> sim.checks().hasRecovered() && sim.builds().hasRecovered();
    long received = receivedOutputs();
    while (!sim.await(isRecovered, LIVENESS_NS)) {
      // Tiny capacities and long outputs slow a lagging subscriber, but must never stop it.
      if (sim.parameters().sizes().hasUsualOutputs()
          || !sim.checks().hasRecoveredButForSubscribers()
          || receivedOutputs() <= received) {
        throw notRecovered();
      }
      received = receivedOutputs();
    }
    sim.checks().atEnd();
    running().forEach(node -> StorageChecks.atEnd(sim, node));
    running().forEach(sim.closedSessions()::check);
  }

  void require(BooleanSupplier condition) {
    long before = exceededHolds;
    if (sim.await(condition, LIVENESS_NS)) {
      return;
    }
    if (exceededHolds - before < REPEATED) {
      throw notRecovered();
    }
    // The load outruns the drawn hold during each transfer, so a replica can join only in a pause.
    sim.faults().idleFor(LIVENESS_NS);
    if (!sim.await(condition, LIVENESS_NS)) {
      throw notRecovered();
    }
    sim.faults().idleFor(0);
  }

  /** Notes that the retention settings have made a primary prune what a joining replica needs. */
  void onHoldExceeded() {
    exceededHolds++;
  }

  /** Checks that snapshots would restore the states in which a run ends. */
  public void checkStates() {
    running().forEach(node -> node.stateChecks().check());
  }

  private List<SimNode> running() {
    return sim.processes().stream().filter(SimNode::isUp).toList();
  }

  private Violation notRecovered() {
    sim.checks().atEnd();
    return new Violation("all-is-well-again", prefix + sim.checks().describeState() + sim.builds());
  }

  private long receivedOutputs() {
    return Arrays.stream(sim.clients()).mapToLong(client -> client.subscriber().number()).sum();
  }
}
