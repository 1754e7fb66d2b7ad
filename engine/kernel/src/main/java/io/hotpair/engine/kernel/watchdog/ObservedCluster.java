package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogPorts;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.Progress;
import io.hotpair.engine.kernel.watchdog.suspicion.SiteWatch;
import io.hotpair.engine.kernel.watchdog.suspicion.Suspicion;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.kernel.watchdog.takeover.Ballots;
import io.hotpair.engine.kernel.watchdog.takeover.RegisterCheck;
import io.hotpair.engine.kernel.watchdog.takeover.Timelines;
import io.hotpair.engine.protocol.View;

/**
 * What a watchdog has learned from the nodes: which are alive, and which ballots and timelines
 * exist. A standby learns the same as the active watchdog, so a takeover starts from current facts.
 */
record ObservedCluster(
    NodeTable nodes,
    Suspicion suspicion,
    Progress progress,
    Ballots ballots,
    Timelines timelines,
    RegisterCheck registerCheck,
    SiteWatch sites) {
  static ObservedCluster create(
      WatchdogPorts ports, Sites configured, WatchdogTimings timings, long nowNs) {
    Register register = ports.register();
    WatchdogEvents events = ports.events();
    NodeTable nodes = new NodeTable(register.nodeIds(), timings, nowNs);
    Timelines timelines =
        new Timelines(register.metadata().timeline(), events, timings.takeoverPatienceNs());
    Suspicion suspicion = new Suspicion(nodes, timings, events, nowNs);
    Progress progress = new Progress(nodes, timings, events);
    progress.restart(suspicion.audibleNs(nowNs), nowNs);
    RegisterCheck check = new RegisterCheck(nodes, timelines, events);
    SiteWatch sites = new SiteWatch(configured, nodes, timings.takeoverPatienceNs());
    sites.update(register.read(), register.metadata().siteState(), nowNs);
    return new ObservedCluster(
        nodes, suspicion, progress, new Ballots(register), timelines, check, sites);
  }

  /** Advances the timeouts. Returns whether a node has just become silent or stuck. */
  boolean onTick(View view, SiteState siteState, long nowNs) {
    sites.update(view, siteState, nowNs);
    boolean hasNewSuspect = suspicion.onTick(view, nowNs);
    hasNewSuspect |=
        progress.onTick(view, siteState.roundTripNs(), suspicion.audibleNs(nowNs), nowNs);
    timelines.onTick(nowNs);
    return hasNewSuspect;
  }

  void onView(View view, SiteState siteState, long nowNs) {
    sites.update(view, siteState, nowNs);
    progress.onView(view, suspicion.audibleNs(nowNs), nowNs);
  }
}
