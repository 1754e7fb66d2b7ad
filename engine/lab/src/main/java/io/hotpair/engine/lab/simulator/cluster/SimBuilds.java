package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.wire.SpeaksFrame;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.network.SimInterface;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Tracks the build of each process and checks the invariants on the cluster's wire version. A build
 * is identified by the newest wire version that it supports. The simulated operator installs builds
 * without regard to the cluster's wire version, so some builds are too new or too old. A watchdog
 * and a node cannot communicate if their builds differ by more than one version.
 */
public final class SimBuilds {
  public static final int FIRST = SpeaksFrame.OWN.newest();
  private static final int LAST = FIRST + 2;
  private static final String NAME = "operator";

  private final SimRun sim;
  private final int[] installed;
  private final int[] running;
  private final int[] newestEverRun;

  private long givenUp;

  SimBuilds(SimRun sim, int endpoints) {
    this.sim = sim;
    installed = new int[endpoints];
    Arrays.fill(installed, FIRST);
    running = installed.clone();
    newestEverRun = installed.clone();
  }

  /**
   * Starts the installed build of a process, and returns the wire versions that the build supports.
   */
  WireVersions start(int endpoint) {
    running[endpoint] = installed[endpoint];
    newestEverRun[endpoint] = Math.max(newestEverRun[endpoint], running[endpoint]);
    return new WireVersions(oldest(running[endpoint]), running[endpoint]);
  }

  private static int oldest(int build) {
    return Math.max(FIRST, build - 1);
  }

  Roster roster(int turn, WireVersions wire, Set<Integer> listedIds) {
    int nodes = sim.parameters().nodes();
    Set<Integer> observers = sim.followers() > nodes ? Set.of(nodes) : Set.of();
    boolean isLastLeftOut = sim.injector().injects(InjectedBug.RAISE_THE_WIRE_WITHOUT_A_WATCHDOG);
    // The settings refuse a site with a node that is not listed.
    long unlisted =
        IntStream.range(0, nodes)
            .filter(id -> !listedIds.contains(id))
            .mapToLong(id -> 1L << id)
            .sum();
    List<Site> sites =
        sim.parameters().sites().all().stream()
            .map(site -> new Site(site.name(), site.processes() & ~unlisted))
            .toList();
    return new Roster(
        observers,
        sim.watchdogs().size() - (isLastLeftOut ? 1 : 0),
        turn,
        wire,
        false,
        new Sites(sites));
  }

  public boolean canReach(SimInterface from, int to) {
    return sim.endpoints().isClient(from.endpoint())
        || Math.abs(running[from.endpoint()] - running[to]) <= 1;
  }

  /**
   * Performs a random upgrade action. Usually, this method installs a different build for one
   * process, most often the next newer build. Otherwise, it asks the watchdog to raise the wire
   * version without waiting for a random set of processes.
   */
  void change(SimRandom random) {
    if (random.happens(0.2)) {
      if (sim.watchdog().isUp()) {
        givenUp = random.anyLong();
        sim.watchdog().raiseWire(givenUp);
        givenUp = 0;
      }
      return;
    }
    int which = random.below(sim.followers() + sim.watchdogs().size());
    int endpoint =
        which < sim.followers()
            ? first(which).endpoint()
            : sim.watchdogs().get(which - sim.followers()).endpoint();
    int step = random.happens(0.8) ? 1 : -1;
    int build =
        random.happens(0.7) ? Math.max(FIRST, version()) + step : installed[endpoint] + step;
    install(endpoint, Math.max(FIRST, Math.min(LAST, build)));
  }

  private SimNode first(int nodeId) {
    return sim.processes().stream().filter(each -> each.id() == nodeId).findFirst().orElseThrow();
  }

  /** Installs a build, and restarts the process with it. */
  void install(int endpoint, int build) {
    if (installed[endpoint] == build) {
      return;
    }
    installed[endpoint] = build;
    sim.event(NAME, "installs the build of wire # at endpoint #", build, endpoint);
    long downNs = sim.parameters().stepNs();
    for (SimNode node : sim.processes()) {
      if (node.endpoint() == endpoint && node.isUp()) {
        node.crash(false, downNs);
      }
    }
    for (SimWatchdog watchdog : sim.watchdogs()) {
      if (watchdog.endpoint() == endpoint && watchdog.isUp()) {
        watchdog.crash(downNs);
      }
    }
  }

  /**
   * Installs the second of the three simulated builds on every process. That build is compatible
   * with every wire version that the cluster can have.
   */
  void heal() {
    if (sim.parameters().has(Fault.MIXED_WIRE)) {
      for (int endpoint = 0; endpoint < installed.length; endpoint++) {
        install(endpoint, FIRST + 1);
      }
    }
  }

  /**
   * Returns whether the upgrade has finished, which means that the cluster's wire version has been
   * raised. Always returns true in a run that does not mix builds.
   */
  boolean hasRecovered() {
    return !sim.parameters().has(Fault.MIXED_WIRE) || version() > FIRST;
  }

  private int version() {
    return sim.watchdog().register().metadata().wireVersion();
  }

  /**
   * Checks a wire version that the active watchdog writes to its register. The version must not
   * decrease, and every process that the watchdog had to wait for must support it.
   */
  void onWire(Set<Integer> listedIds, int before, int next) {
    if (before == 0) {
      return;
    }
    sim.event(NAME, "sees the wire rise from # to #", before, next);
    if (next < before) {
      throw new Violation("wire-only-rises", "from " + before + " to " + next);
    }
    for (int id = 0; id < sim.followers(); id++) {
      int nodeId = id;
      int newest =
          sim.processes().stream()
              .filter(each -> each.id() == nodeId)
              .mapToInt(each -> newestEverRun[each.endpoint()])
              .max()
              .orElseThrow();
      if (listedIds.contains(id) || id >= sim.parameters().nodes()) {
        checkWaitedFor(id, newest, next);
      }
    }
    for (int turn = 0; turn < sim.watchdogs().size(); turn++) {
      int endpoint = sim.watchdogs().get(turn).endpoint();
      checkWaitedFor(ProcessIds.watchdog(turn), newestEverRun[endpoint], next);
    }
  }

  /**
   * Checks that a process supports the new wire version. The check uses the newest build that the
   * process has ever run, because the watchdog may have acted on a delayed message from that build.
   */
  private void checkWaitedFor(int speaker, int newest, int next) {
    if (newest < next && (givenUp >>> speaker & 1) == 0) {
      throw new Violation(
          "wire-waits-for-all",
          "it rose to " + next + ", which " + ProcessIds.name(speaker) + " never spoke");
    }
  }

  /** Checks that a takeover does not lower the wire version that the view's members have stored. */
  void onTakeover(View view, int version) {
    for (Member member : view.isForced() ? List.<Member>of() : view.members()) {
      SimNode process = sim.processOf(member);
      int kept = process.disk().kept().view().wireVersion();
      if (process.isUp() && process.incarnation() == member.incarnation() && kept > version) {
        throw new Violation(
            "wire-only-rises",
            process.name() + " keeps " + kept + ", and a watchdog goes on with " + version);
      }
    }
  }

  /** Checks that a newly registered process supports the cluster's wire version. */
  void onRegistered(RegistrationRequest request, int version) {
    int build = request.wire().newest();
    if (version < oldest(build)) {
      throw new Violation(
          "builds-speak-the-pairs-wire",
          "node " + request.nodeId() + " is let in with " + build + " at version " + version);
    }
  }

  @Override
  public String toString() {
    return "; wire " + version();
  }
}
