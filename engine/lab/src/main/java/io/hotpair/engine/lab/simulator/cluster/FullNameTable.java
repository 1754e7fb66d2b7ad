package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;

/**
 * Opens names until their table is full. The cluster must then refuse a new name, still open a
 * known one, and have room for exactly one more after a release (C2).
 */
public final class FullNameTable {
  /** A larger table would make the run slow. */
  private static final int MAX_NAMES = 12;

  private final SimRun sim;
  private final ClientProcess process;

  private FullNameTable(SimRun sim, ClientProcess process) {
    this.sim = sim;
    this.process = process;
  }

  public static void run(SimRun sim, SimRandom random) {
    long capacity = sim.parameters().sizes().capacities().of(Capacity.SESSION_NAMES);
    if (capacity <= MAX_NAMES) {
      new FullNameTable(sim, random.oneOf(sim.clients())).fill(capacity);
      sim.requireRecovery();
    }
  }

  private void fill(long capacity) {
    int opened = 0;
    while (visit(opened)) {
      require(++opened <= capacity, "opens more than " + capacity + " names");
    }
    require(opened > 0, "has no room for any name");
    NameHolder first = new NameHolder(sim, process, 0);
    require(first.isOpen(), "refuses a known name");
    first.release();
    require(visit(opened), "has no room after a release");
    require(!visit(0), "has room for two names after one release");
  }

  private boolean visit(int index) {
    return NameHolder.visit(sim, process, index);
  }

  static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new Violation("names-are-bounded", "the cluster " + otherwise);
    }
  }
}
