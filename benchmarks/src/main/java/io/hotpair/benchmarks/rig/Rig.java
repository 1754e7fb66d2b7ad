package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.BenchSystem;

/** A way of measuring, which is the same for every system. */
@FunctionalInterface
public interface Rig {
  /** Makes one run, counted from 1, with new processes of a system. */
  void run(BenchSystem system, int run, Findings findings);
}
