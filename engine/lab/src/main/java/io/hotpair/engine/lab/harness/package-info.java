/**
 * Runs real processes for drills, benchmarks and tests.
 *
 * <ul>
 *   <li>{@link io.hotpair.engine.lab.harness.Site} has the settings and directories of a cluster or
 *       a system.
 *   <li>{@link io.hotpair.engine.lab.harness.Testbed} provides the network.
 *   <li>{@link io.hotpair.engine.lab.harness.ProcessFleet} starts and stops the processes.
 *   <li>{@link io.hotpair.engine.lab.harness.PairObserver} reads their event logs.
 *   <li>The {@code load} subpackage sends operations.
 * </ul>
 *
 * <p>This package must not decide whether a test passed. Nodes and watchdogs must not depend on it.
 */
package io.hotpair.engine.lab.harness;
