package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * Keeps a replica joining for several snapshot intervals, because no watchdog is there to admit it.
 * Its disk must stay within its bound all the same (L3).
 */
public final class LongJoin {
  private static final double SHARE_OF_RUNS = 0.25;

  /** Longer intervals would make the run slow. */
  private static final int LONGEST_INTERVAL = 60;

  private static final int INTERVALS = 3;
  private static final long PAUSE_NS = 150_000_000;

  private LongJoin() {}

  public static void sometimes(SimRun sim, SimRandom random) {
    long interval = sim.parameters().storage().snapshots().schedule().operations();
    if (interval > 0 && interval <= LONGEST_INTERVAL && random.happens(SHARE_OF_RUNS)) {
      View view = sim.watchdog().view();
      List<Member> standbys =
          view.members().stream().filter(it -> it.nodeId() != view.primaryId()).toList();
      keepOut(sim, sim.processOf(random.oneOf(standbys)), INTERVALS * (int) interval);
      sim.watchdogs().forEach(SimWatchdog::heal);
      sim.requireRecovery();
    }
  }

  /** Restarts a standby, suspends the watchdogs, and lets a client submit operations. */
  public static void keepOut(SimRun sim, SimNode joiner, int operations) {
    View view = sim.watchdog().view();
    List<SimNode> members = view.members().stream().map(sim::processOf).toList();
    joiner.restartOn(joiner.disk());
    members.forEach(member -> sim.network().cut(member.endpoint(), joiner.endpoint(), true));
    sim.await(() -> joiner.isUp() && joiner.protocol().isOutside(), 2 * PAUSE_NS);
    sim.runFor(PAUSE_NS / 4); // the members install the view without the joiner
    sim.watchdogs().forEach(SimWatchdog::suspend);
    members.forEach(member -> sim.network().reconnect(member.endpoint(), joiner.endpoint()));
    long end = sim.history().committed() + operations;
    sim.clients()[0].offerMore(operations);
    sim.await(() -> joiner.isUp() && joiner.pipeline().applied() >= end, 10 * PAUSE_NS);
    sim.runFor(PAUSE_NS);
  }
}
