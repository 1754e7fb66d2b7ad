package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.BenchSystem;
import java.util.List;

/** A measurement procedure that treats all systems alike. */
@FunctionalInterface
public interface Rig {
  /** Prepares this process, once before the first run. */
  default void prepare(List<BenchSystem> systems, ResultCollector findings) {}

  /**
   * Performs one run with new processes of a system.
   *
   * @param run the run number, starting at 1
   */
  void run(BenchSystem system, int run, ResultCollector findings);

  /** Performs one run of each system, in the given order. */
  default void runAll(List<BenchSystem> systems, int run, ResultCollector findings) {
    systems.forEach(system -> findings.undisturbed(system, () -> run(system, run, findings)));
  }
}
