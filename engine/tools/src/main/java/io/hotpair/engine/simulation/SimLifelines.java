package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates the liveness connections, which half of the runs use. They report a crash to the
 * watchdog after a delay, and not while the watchdog is down. Sometimes they report a running
 * process as dead.
 */
final class SimLifelines {
  private static final long MEAN_DELAY_NS = 1_000_000;
  private static final long MEAN_MISTAKE_NS = 500_000_000;
  private static final long MEAN_MISTAKEN_NS = 50_000_000;

  private final World world;
  private final Chance chance;
  private final boolean areThere;
  private final List<Word> underWay = new ArrayList<>();
  private long mistakeNs;

  private record Word(long atNs, int nodeId, long incarnation, boolean hasEnded) {}

  SimLifelines(World world, Chance chance) {
    this.world = world;
    this.chance = chance;
    areThere = chance.happens(0.5);
    mistakeNs = chance.about(MEAN_MISTAKE_NS);
  }

  void onCrash(SimNode node) {
    if (areThere) {
      tell(node, true, chance.about(MEAN_DELAY_NS));
    }
  }

  private void tell(SimNode node, boolean hasEnded, long afterNs) {
    underWay.add(new Word(world.nowNs() + afterNs, node.id(), node.incarnation(), hasEnded));
  }

  /** Drops the pending reports, because a crashed watchdog loses its connections. */
  void onWatchdogCrash() {
    underWay.clear();
  }

  void deliver(WatchdogProtocol protocol, long monotonicNs) {
    if (!areThere) {
      return;
    }
    if (world.nowNs() >= mistakeNs && world.faults().isInjecting()) {
      mistakeNs = world.nowNs() + chance.about(MEAN_MISTAKE_NS);
      SimNode node = world.node(chance.below(world.swarm().nodes()));
      if (node.isUp()) {
        tell(node, true, 0);
        tell(node, false, chance.about(MEAN_MISTAKEN_NS));
      }
    }
    for (int i = 0; i < underWay.size(); i++) {
      Word word = underWay.get(i);
      if (word.atNs() <= world.nowNs()) {
        underWay.remove(i--);
        protocol.onProcess(word.nodeId(), word.incarnation(), word.hasEnded(), monotonicNs);
      }
    }
  }
}
