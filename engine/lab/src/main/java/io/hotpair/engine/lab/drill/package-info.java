/**
 * Failover tests with real processes. A drill starts a watchdog, nodes and a client, kills a
 * process, and verifies that nothing was lost.
 *
 * <p>A drill observes the cluster only from outside: through the client, the event logs, the
 * counters and finally the journals. {@link io.hotpair.engine.lab.drill.Drill} controls the run.
 * {@link io.hotpair.engine.lab.drill.KillDriver} and {@link
 * io.hotpair.engine.lab.drill.FaultDriver} inject the failures. Nodes and watchdogs must not depend
 * on this package.
 */
package io.hotpair.engine.lab.drill;
