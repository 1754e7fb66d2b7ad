/**
 * The failure detector, which decides when a node is suspected (P10).
 *
 * <ul>
 *   <li>A node is suspected when it has been silent for longer than its timeout ({@code
 *       Suspicion}). The timeout is learned from the gaps between its heartbeats, with a margin,
 *       between a floor and a ceiling ({@code TimeoutEstimator}). False suspicions increase it
 *       ({@code Penalty}).
 *   <li>The timeout is extended while a peer still receives the node's heartbeats. A node whose
 *       process is known to have exited is suspected immediately.
 *   <li>Time in which the watchdog received nothing at all does not count ({@code SilenceClock}).
 *   <li>A member that sends heartbeats but makes no progress while others do is also treated as
 *       suspected ({@code Progress}).
 * </ul>
 *
 * <p>{@code NodeWatch} holds the state for one node, and {@code WatchdogTimings} holds all limits.
 * No safety guarantee depends on timing: a false suspicion only reduces redundancy briefly.
 */
package io.hotpair.engine.kernel.watchdog.suspicion;
