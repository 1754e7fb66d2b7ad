package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.BenchSystem;

/** A measurement procedure that treats all systems alike. */
@FunctionalInterface
public interface Rig {
  /**
   * Performs one run with new processes of a system.
   *
   * @param run the run number, starting at 1
   */
  void run(BenchSystem system, int run, ResultCollector findings);
}
