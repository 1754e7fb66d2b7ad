/**
 * Connects a node to the wire protocol: decodes what arrives, encodes what the node sends,
 * registers the process with the watchdog, and sends its heartbeats and promises.
 *
 * <p>The classes use no thread, socket, file or system clock, so a replica and the simulator both
 * run them. {@link io.hotpair.engine.internal.adapter.NodeAdapters} wires them together.
 */
package io.hotpair.engine.internal.adapter;
