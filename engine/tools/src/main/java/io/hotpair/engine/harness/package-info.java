/**
 * Real processes for drills, benchmarks and tests alike. A {@link io.hotpair.engine.harness.Site}
 * has the settings and directories of a pair or a system, a {@link
 * io.hotpair.engine.harness.Testbed} the network that it runs on, a {@link
 * io.hotpair.engine.harness.ProcessFleet} starts and ends its processes, and a {@link
 * io.hotpair.engine.harness.PairObserver} follows their event logs; {@code load} offers operations.
 * Must never judge, nor be used by a node or the watchdog.
 */
package io.hotpair.engine.harness;
