/**
 * A fault-tolerant FIX 4.4 gateway. All session state is replicated with the engine, so the gateway
 * process is stateless. The nodes run {@link io.hotpair.fix.FixService}, which is the engine with
 * its FIX sessions. {@link io.hotpair.fix.FixGateway} accepts the connections.
 */
package io.hotpair.fix;
