/**
 * A deterministic simulator. It runs the production protocol and pipeline on a simulated network,
 * disks and clocks, injects faults, and checks most invariants after every step. Each seed produces
 * one run. {@link io.hotpair.engine.lab.simulator.Simulator} is the entry point. {@link
 * io.hotpair.engine.lab.simulator.plan.InjectedBug} lists the injected bugs that show that the
 * checks can fail.
 *
 * <p>Production code must never depend on this package. Code within a run must not use threads,
 * real clocks, files, or any source of randomness other than the run's seed.
 */
package io.hotpair.engine.lab.simulator;
