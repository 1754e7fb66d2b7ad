package io.hotpair.benchmarks.system;

import io.hotpair.engine.internal.host.PinnedAgent;
import java.util.BitSet;
import java.util.Locale;
import net.openhft.affinity.Affinity;

/**
 * Where the threads of a system's nodes run. Nodes that share a machine share its cores, which they
 * would not have to in use; and as long as their threads yield and never sleep, the system sees no
 * reason to move two of them from one core while the load generator has another to itself.
 */
public enum CorePlacement {
  /** Where the system puts them. */
  ANY,

  /** Each node's on one core, the next node's on the next one. */
  SPREAD;

  /** The core of a node's threads, of those that this process may use; negative for any. */
  public int coreOf(int nodeId) {
    return this == ANY ? PinnedAgent.ANY_CORE : coreOf(nodeId, Affinity.getAffinity());
  }

  /** Ids below 0 count from the last core. */
  static int coreOf(int nodeId, BitSet allowed) {
    if (allowed.isEmpty()) {
      return PinnedAgent.ANY_CORE; // the system does not say
    }
    int core = allowed.nextSetBit(0);
    for (int i = 0; i < Math.floorMod(nodeId, allowed.cardinality()); i++) {
      core = allowed.nextSetBit(core + 1);
    }
    return core;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
