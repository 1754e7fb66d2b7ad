package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.BlockerTexts;
import io.hotpair.engine.kernel.watchdog.status.GrantReason;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.protocol.View;
import java.util.HashMap;
import java.util.Map;

/**
 * Traces a watchdog's events, and fails the run if the watchdog is blocked without a valid reason.
 */
public final class WatchdogTrace implements WatchdogEvents {
  private final SimRun sim;
  private final SimWatchdog watchdog;
  private final String name;
  private final Map<Integer, Long> suspectedAtNs = new HashMap<>();
  private String lastRefusal = "";

  WatchdogTrace(SimRun sim, SimWatchdog watchdog) {
    this.sim = sim;
    this.watchdog = watchdog;
    name = watchdog.name();
  }

  /** Returns when the watchdog last suspected a node, or -1. */
  public long suspectedAtNs(int nodeId) {
    return suspectedAtNs.getOrDefault(nodeId, -1L);
  }

  @Override
  public void suspected(int nodeId, long incarnation, long silentNs, long patienceNs, long atNs) {
    suspectedAtNs.put(nodeId, sim.nowNs());
    sim.event(
        name, "suspects node-#, incarnation #, silent for # ns", nodeId, incarnation, silentNs);
  }

  @Override
  public void registrationRefused(int nodeId, String why, long atNs) {
    sim.line(name, "rejects a process: " + why);
    lastRefusal = why;
  }

  /** Returns why the watchdog has last refused to register a process, or an empty string. */
  public String lastRefusal() {
    return lastRefusal;
  }

  @Override
  public void granted(View view, GrantReason why, int nodeId, long atNs) {
    sim.event(name, "grants version # epoch #", view.version(), view.epoch(), nodeId);
    sim.line(name, "  " + why + " " + view);
  }

  @Override
  public void blocked(Blocker blocker, long atNs) {
    sim.line(name, "is blocked: " + BlockerTexts.describe(blocker));
    // Crashes, restarts and partitions alone never need more than the return of a node (I7).
    Reason reason = blocker.reason();
    boolean isJustified =
        !reason.awaitedNodeIds().isEmpty()
            || watchdog.hasMoved()
            || (reason instanceof Reason.RegisterSuperseded && sim.watchdogs().size() > 1)
            || sim.faults().mistakes().isDestroyed()
            || watchdog.hasWrongBuild();
    if (!isJustified) {
      throw new Violation(
          "register-is-newest", name + " is blocked: " + BlockerTexts.describe(blocker));
    }
  }

  @Override
  public void stateChanged(WatchdogState from, WatchdogState to, long atNs) {
    sim.line(name, "  is " + to);
  }
}
