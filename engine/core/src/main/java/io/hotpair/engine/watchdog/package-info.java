/**
 * Runs the watchdog inside your own process. The watchdog is the arbiter (witness) that detects a
 * node's failure and decides which node is primary.
 *
 * <pre>{@code
 * try (Watchdog watchdog = Watchdog.launch(Settings.load(Path.of("watchdog.properties")))) {
 *   awaitShutdown();
 * }
 * }</pre>
 *
 * <p>Each cluster has one active watchdog. Run it on a host that runs neither node.
 */
package io.hotpair.engine.watchdog;
