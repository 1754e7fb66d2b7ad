package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;

/** A rig that measures several loads in turn on the same processes, without injecting a fault. */
public interface SteadyRig extends Rig {
  /** A started system with its clients. One thread at a time may use it. */
  interface Contender extends AutoCloseable {
    RunningSystem system();

    /** Keeps the clients' sessions alive. */
    void poll();

    /** Prepares for a load. The loads are numbered from 0, and are used in that order. */
    void warmUp(int load);

    /** Returns the number of operations so far, if {@link #sendUpTo} is supported. */
    default long sent() {
      return 0;
    }

    /** Continues a load until {@link #sent} has reached the given number. */
    default void sendUpTo(int load, long count) {}

    /** Measures a load for {@code seconds}, after running it for {@code leadSeconds}. */
    RunResult measure(int load, int run, double leadSeconds, double seconds);

    @Override
    void close();
  }

  LoadOptions options();

  /** Returns the number of loads. */
  int loads();

  Contender start(BenchSystem system);

  @Override
  default void run(BenchSystem system, int run, ResultCollector findings) {
    try (Contender contender = start(system)) {
      for (int load = 0; load < loads(); load++) {
        contender.warmUp(load);
        findings.add(contender.measure(load, run, 0, options().seconds()));
      }
    }
  }
}
