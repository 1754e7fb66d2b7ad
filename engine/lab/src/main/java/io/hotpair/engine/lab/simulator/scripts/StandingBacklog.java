package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.cluster.ClientProcess;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import java.util.List;

/**
 * Makes the service slow, and lets the clients keep their windows full. Logins, queries, probes and
 * lagging subscribers must still get their turn (L5).
 */
final class StandingBacklog {
  private static final long LIMIT_NS = 5_000_000_000L;

  private StandingBacklog() {}

  static void run(SimRun sim, SimRandom random) {
    List<ClientProcess> clients = List.of(sim.clients());
    clients.forEach(client -> client.flood(true));
    sim.runFor(random.scaled(10_000_000, 200_000_000)); // a long output log
    long outputTurnNs = random.scaled(1_000_000, 5_000_000); // a search outlasts a repeat
    // One node is slower, so a standby's ring fills too.
    sim.processes().forEach(node -> node.slowDown(random.scaled(200_000, 1_000_000), outputTurnNs));
    sim.runFor(50_000_000);
    ClientProcess gateway = random.oneOf(clients);
    gateway.receiveVisitors();
    if (!sim.await(() -> gateway.awaitedByVisitors() == null, LIMIT_NS + gateway.inboxDelayNs())
        && !areSubscribersOnlySlow(sim, gateway)) {
      throw new Violation("backlog-is-no-failure", gateway.awaitedByVisitors());
    }
    sim.reach(Situation.STANDING_BACKLOG);
    clients.forEach(client -> client.flood(false));
    sim.processes().forEach(SimNode::repair);
    sim.requireRecovery();
  }

  /** Tiny capacities and long outputs slow a lagging subscriber, but must never stop it. */
  private static boolean areSubscribersOnlySlow(SimRun sim, ClientProcess gateway) {
    long least = gateway.leastOutputOfVisitors();
    return !sim.parameters().sizes().hasUsualOutputs()
        && least >= 0
        && sim.await(() -> gateway.leastOutputOfVisitors() > least, LIMIT_NS);
  }
}
