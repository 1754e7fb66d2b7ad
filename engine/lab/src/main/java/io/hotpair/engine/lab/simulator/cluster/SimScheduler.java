package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.watchdog.placement.PrimaryScheduler;
import io.hotpair.engine.kernel.watchdog.ports.SuccessorPreference;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.protocol.PlacementPolicy;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs the production {@link PrimaryScheduler}, which moves the primary back to the preferred node
 * and away from drained hosts. The node with the highest id is preferred. The scheduler's state is
 * lost when the watchdog crashes.
 */
final class SimScheduler {
  private static final String COMPONENT = "the service";
  private static final long RETURN_AFTER_NS = 30_000_000;

  private final SimWatchdog watchdog;
  private final PrimaryScheduler scheduler =
      new PrimaryScheduler(PlacementPolicy.PREFERRED_THEN_IDLEST, RETURN_AFTER_NS);

  SimScheduler(SimWatchdog watchdog, RunParameters parameters) {
    this.watchdog = watchdog;
    Map<Integer, String> hosts = new TreeMap<>();
    List<String> preferred = new ArrayList<>();
    for (int id = 0; id < parameters.nodes(); id++) {
      hosts.put(id, host(id));
      preferred.add(0, host(id));
    }
    scheduler.add(COMPONENT, hosts, preferred, parameters.sites());
  }

  private static String host(int nodeId) {
    return "host " + nodeId;
  }

  void drain(int nodeId) {
    scheduler.drain(host(nodeId));
  }

  SuccessorPreference successors() {
    return scheduler.successors(COMPONENT);
  }

  /** Starts a switchover if one is due. */
  void onTime(View view, long nowNs) {
    scheduler.onView(COMPONENT, view, nowNs);
    PrimaryScheduler.Move move = scheduler.next(nowNs);
    if (move != null) {
      watchdog.move(move.nodeId());
    }
  }
}
