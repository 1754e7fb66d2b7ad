/**
 * Hotpair runs a deterministic service as a replicated state machine, with automatic failover.
 *
 * <p>Start with the {@code service} package, which defines the interface that your service
 * implements. The {@code replica}, {@code watchdog} and {@code client} packages run the three kinds
 * of process. Packages under {@code kernel} and {@code internal} may change at any time.
 *
 * <p>Hotpair needs some JVM options. This command writes them to a file:
 *
 * <pre>{@code
 * java -cp hotpair-core.jar io.hotpair.engine.JvmOptions >java-options
 * }</pre>
 */
package io.hotpair.engine;
