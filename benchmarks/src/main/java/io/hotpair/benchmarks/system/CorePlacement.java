package io.hotpair.benchmarks.system;

import io.hotpair.engine.internal.host.PinnedAgent;
import java.util.BitSet;
import java.util.Locale;
import net.openhft.affinity.Affinity;

/**
 * How the nodes' threads are assigned to cores. In a benchmark, the nodes share one machine's
 * cores, unlike in production. If their threads yield but never sleep, the scheduler may leave two
 * nodes on one core while the load generator has another core to itself.
 */
public enum CorePlacement {
  /** Lets the operating system place the threads. */
  ANY,

  /** Pins each node's threads to one core, and successive nodes to successive cores. */
  SPREAD;

  /**
   * Returns the core for a node's threads, chosen from this process's allowed cores. A negative
   * result means any core.
   */
  public int coreOf(int nodeId) {
    return this == ANY ? PinnedAgent.ANY_CORE : coreOf(nodeId, Affinity.getAffinity());
  }

  /** Returns a node's core from the allowed set. Negative ids count back from the last core. */
  static int coreOf(int nodeId, BitSet allowed) {
    if (allowed.isEmpty()) {
      return PinnedAgent.ANY_CORE; // The operating system does not report the affinity.
    }
    int[] cores = allowed.stream().toArray();
    return cores[Math.floorMod(nodeId, cores.length)];
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
