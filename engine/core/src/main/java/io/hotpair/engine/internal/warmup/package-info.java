/**
 * Warms up the failover code before the first real failover. Two complete pipelines with their own
 * journals run on one thread, connected by method calls. A process may be a hot standby for months
 * before its first promotion. Without a warm-up, the JIT compiler would have omitted the paths that
 * only a primary takes.
 *
 * <p>No class in this package may touch the real node or the network.
 */
package io.hotpair.engine.internal.warmup;
