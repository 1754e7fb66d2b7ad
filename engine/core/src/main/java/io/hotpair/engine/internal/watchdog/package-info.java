/**
 * The watchdog's runtime: the register file, the agent that receives heartbeats and sends views,
 * and the settings, events and counters. The decision logic is in {@link
 * io.hotpair.engine.kernel.watchdog}.
 */
package io.hotpair.engine.internal.watchdog;
