package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.cluster.ClientProcess;
import io.hotpair.engine.lab.simulator.cluster.NameHolder;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * Changes the cluster configuration (I4). One node alone must be refused, with the names of the
 * settings that differ. All nodes together must be accepted, unless they lower the operation
 * length.
 */
final class Reconfiguration {
  private static final int OPERATIONS = 20;
  private final SimRun sim;
  private final SimRandom random;
  private final List<SimNode> members;

  Reconfiguration(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
    members = sim.watchdog().view().members().stream().map(sim::processOf).toList();
  }

  void run() {
    SimNode first = random.oneOf(members);
    ClusterConfiguration old = first.configuration();
    int setting = random.below(3);
    ClusterConfiguration next =
        new ClusterConfiguration(
            old.operationMaxLength() * (setting == 0 ? 2 : 1),
            old.sessionWindow() * (setting == 1 ? 2 : 1),
            old.digestInterval() / (setting == 2 ? 2 : 1));
    String name = List.of("operation.max.length", "session.window", "digest.interval").get(setting);

    first.restartWith(next);
    requireRefusal(List.of(first), name);
    if (random.happens(0.5)) {
      restartAll(next);
    } else {
      restartAllButAnIsolatedNode(first, old, next);
    }
    if (setting == 1) {
      random.oneOf(sim.clients()).close();
    }
    serve();
    if (setting == 1) {
      NameHolder.visit(sim, random.oneOf(sim.clients()), 0); // its name keeps the larger window
    }

    // Sessions that have opened meanwhile keep the larger window, and must get all their answers.
    List<ClientProcess> clients = List.of(sim.clients());
    clients.forEach(client -> client.flood(setting == 1));
    sim.runFor(random.scaled(1_000_000, 50_000_000));
    clients.forEach(client -> client.flood(false));
    restartAll(old);
    if (setting == 1) {
      // A session that timed out would lose the answers beyond its successor's smaller window.
      sim.processes().forEach(SimNode::repair);
    } else if (setting == 0) {
      requireRefusal(members, "journals may contain operations of that length");
      restartAll(next);
    }
    serve();
  }

  private void restartAll(ClusterConfiguration configuration) {
    sim.event("operator", "restarts all nodes with " + configuration);
    sim.processes().forEach(process -> process.restartWith(configuration));
  }

  /** A node that misses the change must be refused, also by a watchdog that takes over. */
  private void restartAllButAnIsolatedNode(
      SimNode missed, ClusterConfiguration old, ClusterConfiguration next) {
    missed.restartWith(old);
    sim.requireRecovery();
    missed.suspend();
    sim.require(() -> !isMember(missed) && areFormerMembersForgotten());
    sim.event("operator", "restarts all nodes but one with " + next);
    sim.processes().stream()
        .filter(process -> process != missed)
        .forEach(process -> process.restartWith(next));
    long epoch = sim.watchdog().view().epoch();
    sim.require(() -> sim.watchdog().view().epoch() > epoch && areFormerMembersForgotten());
    if (random.happens(0.5)) {
      sim.watchdog().restartWithEmptyRegister();
    }
    missed.repair();
    sim.require(
        () -> isMember(missed) || (missed.isUp() && missed.adapters().registration().isRefused()));
    if (isMember(missed)) {
      throw new Violation("one-configuration", missed.name() + " has joined with " + old);
    }
    missed.restartWith(next);
  }

  /** The register forgets them a heartbeat after the members, and waits for them until then. */
  private boolean areFormerMembersForgotten() {
    if (!sim.watchdog().register().former().isEmpty()) {
      return false;
    }
    View view = sim.watchdog().view();
    return view.members().stream()
        .map(member -> sim.processOf(member).disk().kept())
        .allMatch(kept ->
            kept.isForced() && kept.view().view().equals(view) && kept.view().former().isEmpty());
  }

  private boolean isMember(SimNode node) {
    return sim.watchdog().view().incarnationOf(node.id()) != 0;
  }

  private void serve() {
    random.oneOf(sim.clients()).offerMore(OPERATIONS);
    sim.requireRecovery();
  }

  private void requireRefusal(List<SimNode> nodes, String reason) {
    sim.require(() ->
        nodes.stream().allMatch(Reconfiguration::isRefused)
            && sim.watchdog().trace().lastRefusal().contains(reason));
    sim.runFor(RunParameters.TAKEOVER_TIMEOUT_NS);
    sim.require(() -> nodes.stream().allMatch(Reconfiguration::isRefused));
  }

  private static boolean isRefused(SimNode node) {
    if (node.isUp() && node.adapters().registration().isRegistered()) {
      throw new Violation("one-configuration", node.name() + " runs with " + node.configuration());
    }
    return node.isUp() && node.adapters().registration().isRefused();
  }
}
