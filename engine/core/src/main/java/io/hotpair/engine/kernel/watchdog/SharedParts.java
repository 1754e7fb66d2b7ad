package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.ports.ViewSender;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.Progress;
import io.hotpair.engine.kernel.watchdog.suspicion.Suspicion;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.kernel.watchdog.takeover.Ballots;
import io.hotpair.engine.kernel.watchdog.takeover.RegisterCheck;
import io.hotpair.engine.kernel.watchdog.takeover.Timelines;

/**
 * The state and collaborators that a watchdog's active role and standby role share. They are kept
 * when the role changes.
 */
record SharedParts(
    Register register,
    Roster roster,
    ViewSender sender,
    WatchdogEvents events,
    WatchdogTimings timings,
    NodeTable nodes,
    Suspicion suspicion,
    Progress progress,
    RegisterCheck registerCheck,
    Ballots ballots,
    Timelines timelines,
    CurrentView view,
    StateMachine machine) {

  static SharedParts create(
      Register register,
      Roster roster,
      ViewSender sender,
      WatchdogEvents events,
      WatchdogTimings timings,
      long nowNs) {
    NodeTable nodes = new NodeTable(register.nodeIds(), timings, nowNs);
    Timelines timelines =
        new Timelines(register.metadata().timeline(), events, timings.takeoverPatienceNs());
    return new SharedParts(
        register,
        roster,
        sender,
        events,
        timings,
        nodes,
        new Suspicion(nodes, timings, events, nowNs),
        new Progress(nodes, timings, events),
        new RegisterCheck(nodes, timelines, events),
        new Ballots(register),
        timelines,
        new CurrentView(register.read()),
        new StateMachine(events));
  }
}
