/**
 * Connects a node to the wire protocol. The classes decode incoming messages, encode outgoing
 * messages, register the process with the watchdog, and send the node's heartbeats and promises.
 *
 * <p>The classes use no threads, sockets, files or system clock, so they run both in a real replica
 * and in the simulator. {@link io.hotpair.engine.internal.adapter.NodeAdapters} creates and
 * connects them.
 */
package io.hotpair.engine.internal.adapter;
